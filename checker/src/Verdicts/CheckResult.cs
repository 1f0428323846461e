using System.Collections.Immutable;

namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>One checker's verdict, with its findings and counts of what it examined.</summary>
/// <param name="Findings">The proof of an <see cref="Verdict.Invalid"/>, or the reasons of an <see cref="Verdict.Unknown"/>.</param>
/// <param name="Looked">
/// Counts of the items examined, such as <c>keys</c>, <c>operations</c> or <c>bytes</c>, which expose a vacuous check.
/// </param>
public sealed record CheckResult(
    string Checker,
    Verdict Verdict,
    ImmutableArray<Finding> Findings,
    ImmutableSortedDictionary<string, long> Looked)
{
    /// <summary>
    /// A detailed, human-readable explanation of a violation, if any. It is not stored in <c>verdict.json</c>.
    /// </summary>
    public Explanation? Explanation { get; init; }

    public ImmutableArray<Untested> NotTested { get; init; } = [];

    /// <summary>Why requests failed or were slow, if this checker accounts for them.</summary>
    internal ImmutableArray<RequestCount> Requests { get; init; } = [];

    /// <summary>Whether the checker found more violations than it lists.</summary>
    internal bool IsSample { get => field || Findings.Any(finding => finding is { IsRemainder: true, IsDoubt: false }); init; }

    /// <summary>
    /// An example and a count for each category of unlisted finding; empty if they are not categorized.
    /// </summary>
    internal ImmutableArray<(Finding Like, long Count)> Unlisted { get; init; } = [];

    /// <summary>The conclusive findings of an invalid result, tagged with the checker's name.</summary>
    internal IEnumerable<Finding> Violations => Findings
        .Where(finding => Verdict == Verdict.Invalid && !finding.IsDoubt)
        .Select(finding => finding with { Checker = Checker });
}
