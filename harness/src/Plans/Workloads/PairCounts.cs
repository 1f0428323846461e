using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Plans.Workloads;

/// <summary>Names and reads the verdict's per-workload counters of overlapping writes and request pairs.</summary>
internal static class PairCounts
{
    public const string Checker = "collisions";

    private const string WritesSuffix = ".writes";

    public static string Writes(string workload) => workload + WritesSuffix;

    public static string Overlapping(string workload) => $"{workload}.overlapping";

    /// <summary>
    /// Returns the name of the counter of a workload's competing request pairs. Reports also use the name when no pair
    /// overlapped.
    /// </summary>
    public static string Pairs(string workload) => $"{workload}.pairs";

    public static string Met(string workload) => $"{workload}.pairs-met";

    /// <summary>
    /// Reads the counts of writes, overlapping writes and request pairs for each workload with an acknowledged write.
    /// </summary>
    public static IEnumerable<(string Workload, long Writes, long Overlapping, long Pairs, long Met)> Read(
        RunVerdict? verdict) =>
        from result in verdict?.Results ?? []
        where result.Checker == Checker
        from count in result.Looked
        where count.Key.EndsWith(WritesSuffix, StringComparison.Ordinal)
        let workload = count.Key[..^WritesSuffix.Length]
        select (
            workload,
            count.Value,
            result.Looked.GetValueOrDefault(Overlapping(workload)),
            result.Looked.GetValueOrDefault(Pairs(workload)),
            result.Looked.GetValueOrDefault(Met(workload)));
}
