using HdrHistogram;

namespace Elastickv.Jepsen.Cli.Jobs.Costs;

/// <summary>One cluster's accumulated measurements under one load.</summary>
/// <param name="CpuSeconds">The sum over all nodes; NaN if unavailable.</param>
/// <param name="Latencies">In microseconds; null where they are not measured.</param>
internal sealed record LoadTotals(long Operations, double Seconds, double CpuSeconds, LongHistogram? Latencies = null)
{
    public const long MaxMicroseconds = 60_000_000;

    public static LongHistogram CreateHistogram() => new(MaxMicroseconds, 2);

    public static LoadTotals Sum(IReadOnlyList<LoadTotals> parts)
    {
        var latencies = parts[0].Latencies is null ? null : CreateHistogram();
        foreach (var part in parts)
            latencies?.Add(part.Latencies);
        return new LoadTotals(
            parts.Sum(one => one.Operations),
            parts.Sum(one => one.Seconds),
            parts.Sum(one => one.CpuSeconds),
            latencies);
    }
}
