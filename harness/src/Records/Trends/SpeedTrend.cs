using Elastickv.Jepsen.Harness.Records.Archives;

namespace Elastickv.Jepsen.Harness.Records.Trends;

/// <summary>How fast one kind of operation was in one phase, over all runs of a build.</summary>
/// <param name="Phase">The phase of the rollout.</param>
/// <param name="Runs">How many runs were measured.</param>
/// <param name="PerSecond">Operations that succeeded in a second.</param>
/// <param name="Median">The median of the runs' medians, in milliseconds; null if nothing succeeded.</param>
/// <param name="Percentile99">The median of the runs' 99th percentiles.</param>
internal sealed record SpeedTrend(
    ArchivedBuild Build, string Phase, string Function, int Runs, double PerSecond, double? Median,
    double? Percentile99)
{
    /// <summary>Aggregates measurements by build, phase and operation, in order of first appearance.</summary>
    public static IEnumerable<SpeedTrend> Of(IEnumerable<RunSpeed> speeds) =>
        from run in speeds
        group run.Speed by (run.Build, run.Speed.Phase, run.Speed.Function) into alike
        let seconds = alike.Sum(speed => speed.Seconds)
        select new SpeedTrend(
            alike.Key.Build,
            alike.Key.Phase,
            alike.Key.Function,
            alike.Count(),
            seconds > 0 ? alike.Sum(speed => speed.Ok) / seconds : 0,
            MedianOf(alike.Select(speed => speed.Median)),
            MedianOf(alike.Select(speed => speed.Percentile99)));

    private static double? MedianOf(IEnumerable<double?> numbers)
    {
        var sorted = numbers.OfType<double>().Order().ToList();
        return sorted.Count == 0 ? null : sorted[sorted.Count / 2];
    }
}
