using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Runs.Requests;

/// <summary>Finds the requests that were open at the same time as another.</summary>
internal sealed class Traffic(List<Attempt> attempts)
{
    private const long Slot = 250_000_000;

    private readonly ILookup<long, Attempt> _open = attempts
        .SelectMany(attempt => SlotsOf(attempt.Invocation.Time, attempt.Completion.Time), (one, slot) => (one, slot))
        .ToLookup(pair => pair.slot, pair => pair.one);

    /// <param name="before">
    /// Also includes requests that ended up to this many nanoseconds before <c>attempt</c> began.
    /// </param>
    public IEnumerable<Attempt> FindConcurrent(Attempt attempt, long before = 0) =>
        Between(attempt.Invocation.Time - before, attempt.Completion.Time)
            .Where(other => !ReferenceEquals(other, attempt));

    public IEnumerable<Attempt> Between(long begin, long end) =>
        from slot in SlotsOf(begin, end)
        from other in _open[slot]
        where other.Completion.Time >= begin && other.Invocation.Time <= end
        where slot == Math.Max(begin, other.Invocation.Time) / Slot
        select other;

    private static IEnumerable<long> SlotsOf(long begin, long end)
    {
        for (var slot = begin / Slot; slot <= end / Slot; slot++)
            yield return slot;
    }
}
