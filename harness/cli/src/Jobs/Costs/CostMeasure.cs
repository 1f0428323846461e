using System.Collections.Immutable;

namespace Elastickv.Jepsen.Cli.Jobs.Costs;

/// <summary>A performance metric that is compared between two clusters.</summary>
/// <param name="Budget">The allowed regression in percent; null for no limit.</param>
internal sealed record CostMeasure(
    string Name, CostLoad Load, string Unit, Func<LoadTotals, double> Read, double? Budget = null)
{
    private const string Rate = "ops/s";
    private const string Cpu = "cpu-us/op";

    /// <summary>All metrics, with the budgets of elastickv's encryption design, which cover only writes.</summary>
    public static ImmutableArray<CostMeasure> Defaults { get; } =
    [
        new("write-throughput", CostLoad.Write, Rate, PerSecond, 10),
        new("write-p50", CostLoad.ScheduledWrite, "p50-us", totals => totals.Latencies!.GetValueAtPercentile(50)),
        new("write-p99", CostLoad.ScheduledWrite, "p99-us", totals => totals.Latencies!.GetValueAtPercentile(99), 10),
        new("write-cpu", CostLoad.Write, Cpu, CpuPerOperation),
        new("small-write-throughput", CostLoad.SmallWrite, Rate, PerSecond, 5),
        new("small-write-cpu", CostLoad.SmallWrite, Cpu, CpuPerOperation),
        new("read-throughput", CostLoad.Read, Rate, PerSecond),
        new("read-cpu", CostLoad.Read, Cpu, CpuPerOperation),
    ];

    /// <summary>
    /// The metrics for comparing two builds, with added budgets for reads and CPU. On a shared machine, wasted CPU
    /// slows both clusters and shows in no other ratio.
    /// </summary>
    public static ImmutableArray<CostMeasure> ForChanges { get; } =
    [
        .. Defaults.Select(measure => measure switch
        {
            { Unit: Cpu } => measure with { Budget = 15 },
            { Load: CostLoad.Read } => measure with { Budget = 10 },
            _ => measure,
        }),
    ];

    public bool HigherIsBetter => Unit == Rate;

    public double? Limit => (100 + (HigherIsBetter ? -Budget : Budget)) / 100;

    private static double PerSecond(LoadTotals totals) => totals.Operations / totals.Seconds;

    private static double CpuPerOperation(LoadTotals totals) => totals.CpuSeconds * 1e6 / totals.Operations;
}
