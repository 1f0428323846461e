using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Records.Judging;

/// <summary>
/// Downgrades findings made after the run store's disk filled up or the machine ran out of something else, since that
/// causes failures that are not the nodes' fault.
/// </summary>
internal static class FullStore
{
    /// <summary>The assumed delay, in nanoseconds, between the disk filling up and the suite noticing.</summary>
    private const long Margin = 5_000_000_000;

    /// <summary>Makes every finding inconclusive that is not known to precede a <see cref="StoreFull"/> event.</summary>
    public static RunVerdict Apply(RunRecord run, RunVerdict verdict)
    {
        if (run.Timeline.FirstOrDefault(happened => happened.Data is StoreFull) is not { } full)
            return verdict;
        var seconds = (full.Time / 1e9).ToString("0.0", CultureInfo.InvariantCulture);
        var (check, kind, message) = full.Data is StoreFull { Shortage: { } shortage }
            ? ("machine", CoverageKinds.MachineShortage, $"{shortage} Findings after {seconds} s prove nothing.")
            : ("store", CoverageKinds.StoreFull,
                $"The disk of the store was full at {seconds} s, so later findings prove nothing. "
                + "Free some space and run again.");
        var reason = new Finding(kind, message) { IsDoubt = true, Time = full.Time };
        var store = new CheckResult(check, Verdict.Unknown, [reason], ImmutableSortedDictionary<string, long>.Empty);
        return verdict with { Results = [store, .. verdict.Results.Select(result => Apply(run, result, full.Time - Margin))] };
    }

    private static CheckResult Apply(RunRecord run, CheckResult result, long from)
    {
        if (result.Verdict != Verdict.Invalid)
            return result;
        var findings = result.Findings
            .Select(finding => IsEarlier(run, finding, from) ? finding : finding with { IsDoubt = true })
            .ToImmutableArray();
        return result with { Findings = findings, Verdict = findings.All(finding => finding.IsDoubt) ? Verdict.Unknown : Verdict.Invalid };
    }

    /// <summary>
    /// Checks whether a finding predates <c>from</c>. A finding on a disk is dated by the disk's capture, since its
    /// operations show only when the value was written.
    /// </summary>
    private static bool IsEarlier(RunRecord run, Finding finding, long from)
    {
        if (finding.Capture is { } capture)
            return run.Timeline.LastOrDefault(happened => happened.Kind == RunEventKind.Capture && happened.Name == capture)?.Time < from;
        var operations = finding.Operations.Where(index => index >= 0 && index < run.History.Count);
        return (finding.Time ?? operations.Max(index => (long?)run.History[(int)index].Time)) < from;
    }
}
