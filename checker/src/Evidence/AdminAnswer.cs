using System.ComponentModel;

namespace Elastickv.Jepsen.Checker.Evidence;

/// <summary>How a forbidden admin call was answered: what the details of <see cref="RunEventKind.ForbiddenCall"/> events begin with.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class AdminAnswer
{
    public const string Accepted = "accepted";

    /// <summary>With the status and message of the refusal behind it.</summary>
    public const string Refused = "refused: ";

    /// <summary>Nobody answered in time, which says nothing.</summary>
    public const string Silent = "silent: ";
}
