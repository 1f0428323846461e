using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Resources;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Reports.Html;

/// <summary>One resource of one node over time.</summary>
/// <param name="Name">The resource and its unit.</param>
/// <param name="Points">Pairs of seconds and value.</param>
internal sealed record PageSeries(string Name, string Node, IReadOnlyList<double[]> Points)
{
    private const double MiB = 1 << 20;
    private const string Cpu = "CPU %";

    private static readonly (string Name, Func<ResourceUse, double?> Read)[] Measures =
    [
        (Cpu, use => use.CpuSeconds * 100),
        ("Resident MiB", use => use.ResidentBytes / MiB),
        ("Live heap MiB", use => use.HeapBytes / MiB),
        ("Goroutines", use => use.Goroutines),
        ("Descriptors", use => use.Descriptors),
        ("Threads", use => use.Threads),
        ("Disk MiB", use => use.DiskBytes / MiB),
    ];

    public static IEnumerable<PageSeries> Of(StoredRun run)
    {
        var checkpoints =
            from entry in run.Timeline
            where entry is { Data: ResourcesMeasured, Nodes: [_] }
            let use = ((ResourcesMeasured)entry.Data!).Use with { CpuSeconds = null }
            select new ResourceSample(entry.Time) { Node = entry.Nodes[0], Use = use };
        var samples = ResourceFile.Read(run.Folder.Root).Concat(checkpoints).OrderBy(sample => sample.Time).ToList();
        return
            from measure in Measures
            from sample in samples
            let value = sample is { Node: not null, Use: not null } ? measure.Read(sample.Use) : null
            where value is not null
            group new[] { Math.Round(sample.Time / 1e9, 2), Math.Round(value.Value, 1) }
                by (measure.Name, Node: sample.Node!) into line
            select new PageSeries(line.Key.Name, line.Key.Node, [.. line.Key.Name == Cpu ? ToRates(line) : line]);
    }

    /// <summary>Converts cumulative totals to rates, skipping intervals in which a restart reset the total.</summary>
    private static IEnumerable<double[]> ToRates(IEnumerable<double[]> totals) =>
        from pair in totals.Zip(totals.Skip(1))
        let rate = (pair.Second[1] - pair.First[1]) / (pair.Second[0] - pair.First[0])
        where double.IsFinite(rate) && rate >= 0
        select new[] { pair.Second[0], Math.Round(rate) };
}
