using Elastickv.Jepsen.Checker.Evidence;

namespace Elastickv.Jepsen.Checker.Runs.Requests;

/// <summary>Tells whether the machine kept the nodes from working.</summary>
internal static class Starvation
{
    /// <summary>Tasks must have waited for this share of the time.</summary>
    private const double MinPressure = 0.3;

    /// <summary>
    /// Nodes that use more of the processors starve themselves, and a busy loop must not excuse itself.
    /// </summary>
    private const double MaxOwnShare = 0.7;

    /// <summary>Returns what was scarce between two moments, for a person; null without evidence.</summary>
    public static string? Find(RunRecord run, long begin, long end) => Measure(run, begin, end) switch
    {
        { Cpu: >= MinPressure, Nodes: <= MaxOwnShare } => "others took the CPU",
        { Disk: >= MinPressure } => "the disk was slow",
        _ => null,
    };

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
