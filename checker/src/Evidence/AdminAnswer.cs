using System.ComponentModel;

namespace Elastickv.Jepsen.Checker.Evidence;

/// <summary>
/// The prefixes of <see cref="RunEventKind.ForbiddenCall"/> event details, which record a node's response to a
/// forbidden admin call.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class AdminAnswer
{
    public const string Accepted = "accepted";

    /// <summary>The prefix for a rejected call, followed by the status and message.</summary>
    public const string Refused = "refused: ";

    /// <summary>The prefix for a call that timed out, which is inconclusive.</summary>
    public const string Silent = "silent: ";
}
