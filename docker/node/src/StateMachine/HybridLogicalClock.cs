namespace Elastickv.Node.StateMachine;

/// <summary>
/// A thread-safe hybrid logical clock for request timestamps and expiry: wall milliseconds above a 16-bit counter.
/// Strictly increasing within a process, and above all observed timestamps.
/// </summary>
public sealed class HybridLogicalClock(TimeProvider time) : ITimestampSource
{
    public const int CounterBits = 16;

    /// <summary>
    /// How far ahead of its own clock a leader sets the replicated upper bound on timestamps (opcode 0x02).
    /// </summary>
    public static readonly TimeSpan Lease = TimeSpan.FromSeconds(3);

    private ulong _last;

    public ulong Next()
    {
        while (true)
        {
            var last = Volatile.Read(ref _last);
            var next = Math.Max(last + 1, Wall);
            if (Interlocked.CompareExchange(ref _last, next, last) == last)
                return next;
        }
    }

    /// <summary>Advances the clock so that later timestamps exceed <paramref name="timestamp"/>.</summary>
    public void Observe(ulong timestamp)
    {
        while (true)
        {
            var last = Volatile.Read(ref _last);
            if (last >= timestamp || Interlocked.CompareExchange(ref _last, timestamp, last) == last)
                return;
        }
    }

    /// <summary>
    /// Advances the clock to when a leader issued <c>ceilingMs</c>, its upper bound on timestamps. This keeps expired
    /// keys from reappearing after a leader change.
    /// </summary>
    public void ObserveCeiling(long ceilingMs)
    {
        var setAt = ceilingMs - (long)Lease.TotalMilliseconds;
        if (setAt > 0)
            Observe((ulong)setAt << CounterBits);
    }

    /// <summary>Returns the upper bound on timestamps for a leader to replicate now, in Unix milliseconds.</summary>
    public long Ceiling() => (long)(Next() >> CounterBits) + (long)Lease.TotalMilliseconds;

    private ulong Wall => (ulong)time.GetUtcNow().ToUnixTimeMilliseconds() << CounterBits;
}
