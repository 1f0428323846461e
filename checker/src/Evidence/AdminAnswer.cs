namespace Elastickv.Jepsen.Checker.Evidence;

/// <summary>
/// The prefixes of <see cref="RunEventKind.ForbiddenCall"/> event details, which record a node's response to a
/// forbidden admin call.
/// </summary>
internal static class AdminAnswer
{
    public const string Accepted = "accepted";

    /// <summary>
    /// The prefix of an event's text when the admin call was rejected. The status and message follow.
    /// </summary>
    public const string Refused = "refused: ";

    /// <summary>The prefix of an event's text when the admin call timed out, which is inconclusive.</summary>
    public const string Silent = "silent: ";
}
