using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Outcomes;

namespace Elastickv.Jepsen.Harness.Records.Archives;

/// <summary>A short summary of a failure cause, as stored in the archive.</summary>
/// <param name="Mechanism">The stable name of the failure mode.</param>
/// <param name="What">A phrase that describes the failure mode.</param>
/// <param name="Findings">How many findings it explains.</param>
internal sealed record CauseOutline(string Mechanism, string What, int Findings)
{
    /// <summary>
    /// The signature that identifies the cause across runs; null if an earlier release archived the run.
    /// </summary>
    public string? Signature { get; init; }

    public string? KnownIssue { get; init; }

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
