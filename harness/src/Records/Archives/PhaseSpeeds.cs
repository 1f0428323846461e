using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Harness.Records.Archives;

/// <summary>Measures a run by phase and kind of operation. An operation belongs to the phase in which it was invoked.</summary>
internal static class PhaseSpeeds
{
    /// <summary>The pseudo-phase of operations invoked before the first rollout phase.</summary>
    public const string Before = "start";

    /// <summary>The pseudo-phase of probes and final reads, invoked after all faults are healed.</summary>
    public const string After = "healed";

    /// <summary>Computes statistics for each phase and operation type. Returns none for a malformed history.</summary>
    public static ImmutableArray<PhaseSpeed> Of(ImmutableArray<RunEvent> timeline, History history)
    {
        var begins = Begins(timeline);
        try
        {
            return
            [
                .. from call in CallTable.Pair(history)
                   group call by (Phase: begins.FindLastIndex(begin => begin.Time <= call.InvokeTime), call.Function) into alike
                   orderby alike.Key.Phase, alike.Key.Function
                   select Measure(begins[alike.Key.Phase].Phase, alike.Key.Function, Seconds(begins, alike.Key.Phase, history[^1].Time), [.. alike]),
            ];
        }
        catch (MalformedHistoryException)
        {
            return [];
        }
    }

    private static List<(long Time, string Phase)> Begins(ImmutableArray<RunEvent> timeline) =>
    [
        (long.MinValue, Before),
        .. timeline.Where(happened => happened.Kind == RunEventKind.Phase).Select(happened => (happened.Time, happened.Name)),
        .. timeline.Where(happened => happened.Kind == RunEventKind.Healed).Take(1).Select(happened => (happened.Time, After)),
    ];

    private static double Seconds(List<(long Time, string Phase)> begins, int phase, long end) =>
        ((phase + 1 < begins.Count ? begins[phase + 1].Time : end) - Math.Max(0, begins[phase].Time)) / 1e9;

    private static PhaseSpeed Measure(string phase, string function, double seconds, List<Call> calls)
    {
        double[] times = [.. calls.Where(call => call.IsOk).Select(call => (call.CompleteTime - call.InvokeTime) / 1e6).Order()];
        return new PhaseSpeed(phase, function, seconds)
        {
            Ok = times.Length,
            Failed = calls.Count(call => call.Outcome == OperationType.Fail),
            Info = calls.Count(call => call.Outcome == OperationType.Info),
            Median = Percentile(times, 0.5),
            Percentile95 = Percentile(times, 0.95),
            Percentile99 = Percentile(times, 0.99),
            Maximum = Percentile(times, 1),
        };
    }

    /// <summary>Returns the nearest-rank percentile of sorted values, or null if there are none.</summary>
    private static double? Percentile(double[] sorted, double part) => sorted.Length == 0 ? null : sorted[(int)Math.Ceiling(part * sorted.Length) - 1];
}
