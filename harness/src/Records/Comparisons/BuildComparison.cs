using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Outcomes;

namespace Elastickv.Jepsen.Harness.Records.Comparisons;

/// <summary>What the runs of one plan on a candidate build and on its base showed.</summary>
/// <param name="Verdict">Invalid if the candidate is worse, valid if it is not, and unknown if that is open.</param>
/// <param name="Reason">Why, as a clause.</param>
/// <param name="Causes">The gravest first.</param>
public sealed record BuildComparison(Verdict Verdict, string Reason, ImmutableArray<ComparedCause> Causes)
{
    /// <summary>The base's binary or image.</summary>
    public string? Base { get; init; }

    public string? BaseDigest { get; init; }

    /// <summary>Whether it is unknown only because no run of the candidate decided every check.</summary>
    public bool Untested { get; init; }

    [JsonIgnore]
    public ComparisonResult Result => Verdict switch
    {
        Verdict.Invalid => ComparisonResult.Worse,
        Verdict.Valid => ComparisonResult.NoWorse,
        _ => Untested ? ComparisonResult.NoWorseButUntested : ComparisonResult.Undecided,
    };
}
