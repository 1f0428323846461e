using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Outcomes;

namespace Elastickv.Jepsen.Harness.Records.Archives;

/// <summary>A cause in a line.</summary>
/// <param name="Mechanism">Its stable short name.</param>
/// <param name="What">The same as part of a sentence.</param>
/// <param name="Findings">How many findings it explains.</param>
public sealed record CauseOutline(string Mechanism, string What, int Findings)
{
    /// <summary>Null if an earlier release archived the run.</summary>
    public string? Signature { get; init; }

    /// <summary>The id of the known issue that covers it, if one does.</summary>
    public string? KnownIssue { get; init; }

    /// <summary>Where that issue is described, if its entry says so.</summary>
    public string? KnownIssueLink { get; init; }

    internal static CauseOutline Of(Cause cause)
    {
        var issue = CauseIdentity.IsCovered(cause) ? IssueReference.Parse(cause.Known!) : null;
        return new(cause.Mechanism, cause.What, cause.Findings)
        {
            Signature = cause.Signature,
            KnownIssue = issue?.Id,
            KnownIssueLink = issue?.Link is { Length: > 0 } link ? link : null,
        };
    }
}
