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
           let keys = item.Like.Kind == "canary-leak" ? FindingCount.Generalize(item.Like.Key) : null
           group item.Count by new FindingCount(signature, result.Checker, keys, 0) into same
           select same.Key with { Count = same.Sum() },
    ];

    private static List<(Finding Like, long Count)> Weigh(CheckResult result)
    {
        List<(Finding Like, long Count)> all =
            [.. result.Violations.Where(one => !one.IsRemainder).Select(one => (one, 1L)), .. result.Unlisted];

        // Some checkers count what they do not list under the name of its kind.
        return
        [
            .. all,
            .. from same in all.GroupBy(item => item.Like.Kind, StringComparer.Ordinal)
               let more = result.Looked.GetValueOrDefault(same.Key) - same.Sum(item => item.Count)
               where more > 0 && result.IsSample
               select (same.Last().Like, more),
        ];
    }
}
