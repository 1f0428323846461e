using System.Collections.Immutable;
using System.Diagnostics;
using Elastickv.Jepsen.Cli.Terminal;

namespace Elastickv.Jepsen.Cli.Jobs.Costs;

/// <summary>The latencies and throughput measured for one command type.</summary>
/// <param name="Times">How long each acknowledged command took, ascending, in ticks of the <see cref="Stopwatch"/>.</param>
/// <param name="Refused">Commands that were not acknowledged.</param>
internal sealed record LoadResult(ImmutableArray<long> Times, TimeSpan Elapsed, int Refused)
{
    /// <summary>Acknowledged commands per second.</summary>
    public double PerSecond => Times.Length / Elapsed.TotalSeconds;

    public TimeSpan Median => At(0.5);

    public TimeSpan P99 => At(0.99);

    /// <exception cref="BadInputException">Nothing was acknowledged.</exception>
    public static LoadResult Of(IEnumerable<long> times, TimeSpan elapsed, int refused)
    {
        var ordered = times.Order().ToImmutableArray();
        return ordered.IsEmpty
            ? throw new BadInputException(
                "the node acknowledged no request: investigate with elastickv-jepsen rollout --faults none.")
            : new LoadResult(ordered, elapsed, refused);
    }

    public static LoadResult Sum(IReadOnlyCollection<LoadResult> parts) => Of(
        parts.SelectMany(part => part.Times), parts.Aggregate(TimeSpan.Zero, (sum, part) => sum + part.Elapsed), parts.Sum(part => part.Refused));

    private TimeSpan At(double share) => Stopwatch.GetElapsedTime(0, Times[(int)(share * (Times.Length - 1))]);
}
