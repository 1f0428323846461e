using System.Globalization;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Resources;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Reports;

/// <summary>
/// Formats the longest write gap during each rollout step, and during fault-free time for comparison.
/// </summary>
internal static class WriteGapSection
{
    public static IEnumerable<string> Lines(StoredRun run, RunVerdict verdict) =>
        from result in verdict.Results
        where result.Checker == StallChecker.Title
        from name in run.Timeline.Where(entry => entry.Kind == RunEventKind.RolloutEnd).Select(entry => entry.Name)
            .Distinct(StringComparer.Ordinal).Prepend(StallChecker.Quiet)
        select $"{(name == StallChecker.Quiet ? "no step, no fault" : name),-24} {Format(result, name)}";

    private static string Format(CheckResult result, string name) =>
        result.Looked.TryGetValue(name + StallChecker.GapSuffix, out var gap)
            ? string.Create(CultureInfo.InvariantCulture, $"{gap,5} ms")
            : "not measured: a fault, an election or no writes";
}
