namespace Elastickv.Node.Consensus.Loop;

/// <summary>
/// Generates Raft ticks from the monotonic clock. Limits catch-up after a stall, so a resumed node reads its queued
/// messages before it would start an election.
/// </summary>
internal sealed class Ticker(TimeProvider time, TimeSpan tick, int mostAtOnce)
{
    private long _last = time.GetTimestamp();

    /// <summary>
    /// Returns the non-negative time until the next tick, rounded up to the millisecond resolution of waits.
    /// </summary>
    public TimeSpan UntilNext() =>
        TimeSpan.FromMilliseconds(Math.Max(0, Math.Ceiling((tick - time.GetElapsedTime(_last)).TotalMilliseconds)));

    /// <summary>Consumes the ticks that are due, and returns their capped count.</summary>
    public int TakeDue()
    {
        var due = (long)(time.GetElapsedTime(_last) / tick);
        if (due > mostAtOnce)
            _last = time.GetTimestamp();
        else
            _last += (long)(due * tick.TotalSeconds * time.TimestampFrequency);
        return (int)Math.Min(due, mostAtOnce);
    }
}
