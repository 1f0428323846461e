using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.KnownIssues;

namespace Elastickv.Jepsen.Cli.KnownIssues;

/// <summary>What is known of the nodes under test.</summary>
/// <param name="Issues">The known issues.</param>
/// <param name="Accepts">Whether a run that shows nothing else is good enough.</param>
internal sealed record KnownIssueChoice(ImmutableArray<KnownIssue> Issues, bool Accepts)
{
    public static readonly KnownIssueChoice Nothing = new([], Accepts: false);

    /// <summary>The value of <c>--known-issues</c> that names the list from any folder; null if there is no list.</summary>
    public string? Source { get; init; }

    /// <summary>The verdict that counts for the exit code.</summary>
    public Verdict Of(RunVerdict verdict) => Accepts ? KnownCauses.Accept(verdict) : verdict.Verdict;
}
