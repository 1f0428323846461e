using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Outcomes;

namespace Elastickv.Jepsen.Harness.Records.Comparisons;

/// <summary>The result of running one plan on both a candidate build and its base.</summary>
/// <param name="Verdict">Invalid if the candidate is worse, valid if it is not, and unknown if that is open.</param>
/// <param name="Reason">A clause that explains the verdict.</param>
/// <param name="Causes">The compared causes, worst first.</param>
internal sealed record BuildComparison(Verdict Verdict, string Reason, ImmutableArray<ComparedCause> Causes)
{
    /// <summary>The base's binary or image.</summary>
    public string? Base { get; init; }

    public string? BaseDigest { get; init; }

    /// <summary>Whether the verdict is unknown only because no candidate run completed every check.</summary>
    public bool Untested { get; init; }

    [JsonIgnore]
    public ComparisonResult Result => Verdict switch
    {
        Verdict.Invalid => ComparisonResult.Worse,
        Verdict.Valid => ComparisonResult.NoWorse,
        _ => Untested ? ComparisonResult.NoWorseButUntested : ComparisonResult.Undecided,
    };
}
