using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;

namespace Elastickv.Jepsen.Checker.Resources;

/// <summary>Converts a run's cumulative resource samples to the machine load in each interval.</summary>
internal static class MachineLoads
{
    /// <summary>
    /// The processor count assumed for old samples that lack one. A lower value would attribute fewer failures to
    /// outside load.
    /// </summary>
    private const int AssumedProcessors = 2;

    /// <summary>
    /// Computes the load between consecutive samples. Returns nothing if the kernel provided no pressure data.
    /// </summary>
    public static ImmutableArray<MachineLoad> Measure(ImmutableArray<ResourceSample> samples)
    {
        var machine = samples.Where(sample => sample.CpuPressureSeconds is not null).ToList();
        var nodes = samples.Where(sample => sample.Use?.CpuSeconds is not null)
            .GroupBy(sample => sample.Node, (_, own) => own.ToList(), StringComparer.Ordinal)
            .ToList();
        return
        [
            .. from pair in machine.Zip(machine.Skip(1))
               let seconds = (pair.Second.Time - pair.First.Time) / 1e9
               where seconds > 0
               let cores = nodes.Sum(node => FindCores(node, (pair.First.Time + pair.Second.Time) / 2))
               select new MachineLoad(
                   pair.First.Time,
                   pair.Second.Time,
                   Math.Min(1, (pair.Second.CpuPressureSeconds - pair.First.CpuPressureSeconds) / seconds ?? 0),
                   Math.Min(1, (pair.Second.IoPressureSeconds - pair.First.IoPressureSeconds) / seconds ?? 0),
                   cores / Math.Max(1, pair.First.Processors ?? AssumedProcessors)),
        ];
    }

    private static double FindCores(List<ResourceSample> node, long time)
    {
        var next = node.FindIndex(sample => sample.Time > time);
        if (next < 1)
            return 0;

        // The counter begins anew at a restart.
        var (before, after) = (node[next - 1].Use!.CpuSeconds!.Value, node[next].Use!.CpuSeconds!.Value);
        return (after < before ? after : after - before) * 1e9 / (node[next].Time - node[next - 1].Time);
    }
}
