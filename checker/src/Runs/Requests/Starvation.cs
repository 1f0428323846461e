using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Runs.Requests;

/// <summary>Detects CPU or disk contention on the machine that runs the nodes.</summary>
internal static class Starvation
{
    /// <summary>The fraction of time that tasks must have waited for a resource for it to count as scarce.</summary>
    private const double MinPressure = 0.3;

    /// <summary>
    /// The nodes' highest CPU share at which a CPU shortage is still blamed on other processes. The limit keeps a
    /// node's busy loop from excusing its own timeouts.
    /// </summary>
    private const double MaxOwnShare = 0.7;

    /// <summary>
    /// The mean time between readings of the load, in nanoseconds, from which the machine is overloaded and not only
    /// busy. The suite sleeps for one second between them, and a busy machine adds a few milliseconds to that.
    /// </summary>
    private const long OverdueReadings = 1_030_000_000;

    /// <summary>
    /// Describes the resource that was scarce in an interval, or returns null if there is no evidence of one.
    /// </summary>
    public static string? Find(RunRecord run, long begin, long end) => Measure(run, begin, end) switch
    {
        { Cpu: >= MinPressure, Nodes: <= MaxOwnShare } => "others took the CPU",
        { Disk: >= MinPressure } => "the disk was slow",
        _ => null,
    };

    /// <summary>
    /// Turns an outage into a doubt if the machine was overloaded during it, so that even the suite's timers ran late.
    /// </summary>
    public static Finding Discount(Finding outage, RunRecord run, long begin, long end)
    {
        var parts = run.Load.Where(load => load.End > begin && load.Begin < end);
        return parts.Average(load => (double?)load.End - load.Begin) > OverdueReadings
            && Find(run, begin, end) is { } shortage
            ? new(RunKinds.Starved, $"The machine was overloaded ({shortage}). That may explain this: {outage.Message}")
            {
                Node = outage.Node,
                IsDoubt = true,
            }
            : outage;
    }

    public static bool IsCpuScarce(RunRecord run, long begin, long end) => Measure(run, begin, end)?.Cpu >= MinPressure;

    /// <summary>The mean load between two moments; null if no sample covers any of that time.</summary>
    public static MachineLoad? Measure(RunRecord run, long begin, long end)
    {
        var parts = run.Load.Where(load => Weigh(load) > 0).ToList();
        return parts.Count == 0
            ? null
            : new MachineLoad(begin, end, Mean(load => load.Cpu), Mean(load => load.Disk), Mean(load => load.Nodes));

        long Weigh(MachineLoad load) => Math.Min(end + 1, load.End) - Math.Max(begin, load.Begin);

        double Mean(Func<MachineLoad, double> share) => parts.Sum(load => share(load) * Weigh(load)) / parts.Sum(Weigh);
    }
}
