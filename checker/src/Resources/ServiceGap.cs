using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Resources;

/// <summary>
/// An interval in which clients kept attempting writes, or reads, and none succeeded. Times are in nanoseconds.
/// </summary>
/// <param name="Begin">The last acknowledgement before it, or the first try if that came later.</param>
/// <param name="End">The next acknowledgement.</param>
/// <param name="Tries">The requests that ended within it; the last one is that acknowledgement.</param>
internal sealed record ServiceGap(long Begin, long End, ImmutableArray<Attempt> Tries)
{
    /// <summary>
    /// The longest pause between attempts, in nanoseconds, that still counts as continuous retrying. Longer ones are
    /// attributed to the clients.
    /// </summary>
    private const long MaxPause = 500_000_000;

    public bool Writes => Tries[0].Request.Writes;

    public long Length => End - Begin;

    /// <param name="attempts">In the order of their completions.</param>
    public static IEnumerable<ServiceGap> Find(IEnumerable<Attempt> attempts, bool writes)
    {
        var tries = new List<Attempt>();
        long? acknowledged = null;
        foreach (var attempt in attempts.Where(one => writes ? one.HasCommitted || IsFailedWrite(one) : IsRead(one)))
        {
            tries.Add(attempt);
            if (!attempt.IsOk)
                continue;
            var begin = attempt.Invocation.Time;
            for (var index = tries.Count - 1; index >= 0 && tries[index].Completion.Time + MaxPause >= begin; index--)
                begin = Math.Min(begin, tries[index].Invocation.Time);
            if (acknowledged is { } previous)
                yield return new ServiceGap(Math.Max(begin, previous), attempt.Completion.Time, [.. tries]);
            acknowledged = attempt.Completion.Time;
            tries.Clear();
        }
    }

    public long Overlap(long begin, long end) => Math.Min(End, end) - Math.Max(Begin, begin);

    private static bool IsRead(Attempt attempt) => !attempt.Request.Writes;

    private static bool IsFailedWrite(Attempt attempt) => attempt.HasFailed
        && (attempt with { Completion = attempt.Completion with { Type = OperationType.Ok } }).HasCommitted;
}
