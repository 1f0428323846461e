namespace Elastickv.Jepsen.Checker.Consistency.Models;

/// <summary>
/// The progress of reading and checking a history. The worker thread writes it, and the waiting thread reads it.
/// </summary>
internal sealed class HistoryCheckProgress(TimeProvider clock)
{
    private readonly long _started = clock.GetTimestamp();
    private long _events;
    private long _parsed;
    private IHistoryCheck? _check;

    /// <summary>The running check; null until it has started.</summary>
    public IHistoryCheck? Check
    {
        get => Volatile.Read(ref _check);
        set => Volatile.Write(ref _check, value);
    }

    public long Events => Volatile.Read(ref _events);

    public bool IsParsed => Volatile.Read(ref _parsed) != 0;

    public TimeSpan Elapsed => clock.GetElapsedTime(_started);

    /// <summary>How long reading took, or has taken so far.</summary>
    public TimeSpan ParseTime => IsParsed ? clock.GetElapsedTime(_started, Volatile.Read(ref _parsed)) : Elapsed;

    public TimeSpan CheckTime => Elapsed - ParseTime;

    public void Read(long events) => Volatile.Write(ref _events, events);

    public void EndParsing() => Volatile.Write(ref _parsed, clock.GetTimestamp());
}
