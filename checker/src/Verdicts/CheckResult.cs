using System.Collections.Immutable;

namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>What one checker answers: the verdict, its proof, and what it looked at.</summary>
/// <param name="Checker">The checker's name.</param>
/// <param name="Verdict">Its answer.</param>
/// <param name="Findings">The proof of an <see cref="Verdict.Invalid"/>, or the reasons of an <see cref="Verdict.Unknown"/>.</param>
/// <param name="Looked">What was looked at, by name (<c>keys</c>, <c>operations</c>, <c>bytes</c>, …): a check that looked at nothing is not a check.</param>
public sealed record CheckResult(
    string Checker,
    Verdict Verdict,
    ImmutableArray<Finding> Findings,
    ImmutableSortedDictionary<string, long> Looked)
{
    /// <summary>Why, for a person, where one of the findings deserves it. Not part of <c>verdict.json</c>.</summary>
    public Explanation? Explanation { get; init; }

    /// <summary>What this checker knows to be untested.</summary>
    public ImmutableArray<Untested> NotTested { get; init; } = [];

    /// <summary>Whether the operations of each key were checked without regard to any others.</summary>
    internal bool HasIndependentKeys { get; init; }

    /// <summary>The model of a store's API that gave this result, if one did.</summary>
    internal string? Model { get; init; }

    /// <summary>Everything that this model rejected and could not go on from, whether listed or not.</summary>
    internal ImmutableArray<Finding> Unexplained { get; init; } = [];

    /// <summary>Why requests failed or were slow, if this checker accounts for them.</summary>
    internal ImmutableArray<RequestCount> Requests { get; init; } = [];

    /// <summary>Whether the checker found more violations than it lists.</summary>
    internal bool IsSample { get => field || Findings.Any(finding => finding is { IsRemainder: true, IsDoubt: false }); init; }

    /// <summary>What its remainders stand for, each sort by an example; empty if they are not told apart.</summary>
    internal ImmutableArray<(Finding Like, long Count)> Unlisted { get; init; } = [];

    /// <summary>The findings that prove something wrong.</summary>
    internal IEnumerable<Finding> Violations => Findings
        .Where(finding => Verdict == Verdict.Invalid && !finding.IsDoubt)
        .Select(finding => finding with { Checker = Checker });
}
