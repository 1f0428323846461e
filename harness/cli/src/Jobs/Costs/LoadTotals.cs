using HdrHistogram;

namespace Elastickv.Jepsen.Cli.Jobs.Costs;

/// <summary>What one cluster did under one load, in one turn or in several.</summary>
/// <param name="CpuSeconds">Of all its nodes; NaN if that could not be read.</param>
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
