using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Causes;

/// <summary>Counts the violations of a run by their kinds, so that two builds can be compared.</summary>
internal static class FindingCounts
{
    public static ImmutableArray<FindingCount> Of(IEnumerable<CheckResult> results) =>
    [
        .. from result in results
           where result.Verdict == Verdict.Invalid
           from item in Weigh(result)
           let signature = Signatures.Of(MechanismCatalogue.Of(item.Like.Kind), item.Like)
           let keys = item.Like.Kind == ExposureKinds.CanaryLeak ? FindingCount.Generalize(item.Like.Key) : null
           group item.Count by new FindingCount(signature, result.Checker, keys, 0) into same
           select same.Key with { Count = same.Sum() },
    ];

    private static IEnumerable<(Finding Like, long Count)> Weigh(CheckResult result) => result.Violations
        .Where(finding => finding.Weight > 0 && (!finding.IsRemainder || result.Unlisted.IsEmpty))
        .Select(finding => (finding, (long)finding.Weight))
        .Concat(result.Unlisted);
}
