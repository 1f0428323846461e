using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Resources;

/// <summary>Decides whether one resource leaks, from its values at comparable moments.</summary>
/// <param name="Name">The resource, for a person.</param>
/// <param name="MinGrowth">The least growth per cycle that can prove a leak.</param>
/// <param name="Read">Its value at a checkpoint.</param>
internal sealed record LeakRule(string Kind, string Name, long MinGrowth, Func<ResourcesMeasured, long?> Read)
{
    public const int MinCheckpoints = 6;
    private const int MinRises = 5;
    private const long MiB = 1 << 20;

    public static LeakRule Heap { get; } = new(
        ResourceKinds.MemoryLeak, "live heap", MiB, at => at.Use.HeapBytes - at.CacheBytes)
    {
        Profile = "heap",
        Resolution = MiB / 4,
        Stacks = at => at.HeapStacks,
    };

    public static LeakRule Goroutines { get; } = new(
        ResourceKinds.GoroutineLeak, "goroutines", 2, at => at.Use.Goroutines)
    {
        Profile = "goroutine",
        Stacks = at => at.GoroutineStacks,
    };

    public static LeakRule Descriptors { get; } = new(
        ResourceKinds.DescriptorLeak, "descriptors", 3, at => at.Use.Descriptors);

    public static LeakRule Threads { get; } = new(ResourceKinds.ThreadLeak, "threads", 4, at => at.Use.Threads);

    /// <summary>
    /// The resources checked for leaks. Resident memory and disk use are excluded, since both grow for over 40 minutes
    /// on a correct node.
    /// </summary>
    public static ImmutableArray<LeakRule> All { get; } = [Heap, Goroutines, Descriptors, Threads];

    /// <summary>The name of the pprof profile that measures this resource; null if the operating system does.</summary>
    public string? Profile { get; private init; }

    private Func<ResourcesMeasured, ImmutableArray<ProfileStack>> Stacks { get; init; } = _ => [];

    /// <summary>The smallest growth in resource usage between two measurements that is not treated as noise.</summary>
    private long Resolution { get; init; } = 1;

    /// <summary>
    /// Returns each cycle's growth in resource usage, ignoring growth that is released later, as in a sawtooth pattern.
    /// </summary>
    public static List<long> FindSteps(IReadOnlyList<long> values)
    {
        var kept = values.Select((_, index) => values.Skip(index).Min()).ToList();
        return [.. kept.Zip(kept.Skip(1), (before, after) => after - before)];
    }

    public static long Median(List<long> steps) => steps.Order().ElementAt(steps.Count / 2);

    public Trend FindTrend(IReadOnlyList<long> values)
    {
        var steps = FindSteps(values);
        var (early, late) = (steps[..(steps.Count / 2)], steps[(steps.Count / 2)..]);
        var large = steps.FindAll(step => step >= MinGrowth);
        if (large.Count >= steps.Count - (steps.Count / 6))
        {
            // Cycles differ in their work by a factor of two, so a smaller decline counts only if it never reverses.
            var declines = steps.SequenceEqual(steps.OrderDescending()) && Median(late) * 5 <= Median(early) * 4;
            var hasStopped = Math.Abs(values[^1] - values[^2]) < Resolution;
            return declines || hasStopped || Median(late) * 3 <= Median(early) ? Trend.Slowing : Trend.Steady;
        }

        if (steps.Count(step => step >= Resolution) >= MinRises && late.Count(step => step >= Resolution) > 1)
            return Trend.Creeping;

        // Connections that are opened on first use make steps too, but add little to what a node holds.
        var isMuch = steps.Sum() >= Math.Max(MinGrowth * MinCheckpoints, values.Min() / 2);
        return isMuch && large is [.., var before, var last] && last * 4 >= before * 3 ? Trend.Stepped : Trend.Level;
    }

    /// <summary>
    /// Returns the stacks that account for at least a fifth of the growth, each with its increase, largest first.
    /// </summary>
    public IEnumerable<ProfileStack> FindGrownStacks(ResourcesMeasured first, ResourcesMeasured last) =>
        from stack in Stacks(last)
        let before = Stacks(first).FirstOrDefault(old => old.Frames.SequenceEqual(stack.Frames, StringComparer.Ordinal))
        let growth = stack.Amount - (before?.Amount ?? 0)
        where growth * 5 >= Read(last) - Read(first)
        orderby growth descending
        select stack with { Amount = growth };

    public string Format(long amount) => MinGrowth >= MiB
        ? string.Create(CultureInfo.InvariantCulture, $"{amount / (double)MiB:0.0} MiB")
        : amount.ToString(CultureInfo.InvariantCulture);
}
