namespace Elastickv.Jepsen.Harness.Clusters.Links;

/// <summary>
/// One directed link: decides when bytes from one node to the other may pass, whichever connection they are on. All its connections share its
/// state and its rate.
/// </summary>
internal sealed class Link(string from, string to, TimeProvider time)
{
    private readonly Lock _lock = new();
    private volatile LinkState _state = LinkState.Clear;
    private TaskCompletionSource _changed = NewSignal();
    private long _freeAt = long.MinValue;
    private long _forwarded;
    private long _blocked;
    private long _held;
    private long _reset;
    private long _delayed;

    /// <summary>The latest hold of a port. Connections that began before its first one are never held.</summary>
    public MessageHold? Hold { get => Volatile.Read(ref field); set => Volatile.Write(ref field, value); }

    public bool IsCut => _state.Cut;

    public bool IsBlocked => _state.IsBlocked;

    public LinkTraffic Traffic => new(
        from,
        to,
        Interlocked.Read(ref _forwarded),
        Interlocked.Read(ref _blocked),
        Interlocked.Read(ref _held),
        Interlocked.Read(ref _reset))
    {
        Delayed = Interlocked.Read(ref _delayed),
    };

    /// <summary>The current timestamp, used as an arrival time for <see cref="PassAsync"/>.</summary>
    public long Now => time.GetTimestamp();

    /// <summary>Updates the link's state and wakes all waiters.</summary>
    public void Change(Func<LinkState, LinkState> change)
    {
        TaskCompletionSource changed;
        lock (_lock)
        {
            _state = change(_state);
            _freeAt = long.MinValue;
            changed = _changed;
            _changed = NewSignal();
        }
        changed.SetResult();
    }

    /// <summary>Counts received bytes as blocked or delayed, according to the link's state.</summary>
    public void Arrived(int bytes)
    {
        if (_state.Cut)
            Interlocked.Add(ref _blocked, bytes);
        if (_state.IsSlow)
            Interlocked.Add(ref _delayed, bytes);
    }

    public void Delivered(int bytes) => Interlocked.Add(ref _forwarded, bytes);

    /// <summary>Returns the number of delayed bytes, and resets it to zero.</summary>
    public long TakeDelayed() => Interlocked.Exchange(ref _delayed, 0);

    public void CountHeld() => Interlocked.Increment(ref _held);

    public void CountReset() => Interlocked.Increment(ref _reset);

    /// <summary>
    /// Waits until the link's cut, delay and rate limit allow the bytes to be forwarded. A healthy link returns
    /// immediately.
    /// </summary>
    public ValueTask PassAsync(long arrivedAt, int bytes, CancellationToken cancellationToken) =>
        _state.IsClear ? ValueTask.CompletedTask : WaitTurnAsync(arrivedAt, bytes, cancellationToken);

    private async ValueTask WaitTurnAsync(long arrivedAt, int bytes, CancellationToken cancellationToken)
    {
        while (true)
        {
            var wait = TryPass(arrivedAt, bytes, out var changed);
            if (wait == TimeSpan.Zero)
                return;
            if (wait == Timeout.InfiniteTimeSpan)
                await changed.WaitAsync(cancellationToken);
            else
                await SleepAsync(wait, changed, cancellationToken);
        }
    }

    /// <summary>
    /// Returns zero and charges the bytes to the rate limit if they may pass now; otherwise returns how long to wait.
    /// </summary>
    private TimeSpan TryPass(long arrivedAt, int bytes, out Task changed)
    {
        lock (_lock)
        {
            changed = _changed.Task;
            if (_state.IsBlocked)
                return Timeout.InfiniteTimeSpan;
            var now = Now;
            var due = Math.Max(_freeAt, arrivedAt + Ticks(_state.Delay));
            if (due > now)
                return time.GetElapsedTime(now, due);
            if (_state.BytesPerSecond > 0)
                _freeAt = Math.Max(now, _freeAt) + (long)((double)bytes / _state.BytesPerSecond * time.TimestampFrequency);
            return TimeSpan.Zero;
        }
    }

    private async Task SleepAsync(TimeSpan wait, Task changed, CancellationToken cancellationToken)
    {
        using var over = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        // Timers count whole milliseconds; rounding down would spin.
        var sleep = Task.Delay(TimeSpan.FromMilliseconds(Math.Ceiling(wait.TotalMilliseconds)), time, over.Token);
        await Task.WhenAny(sleep, changed);
        await over.CancelAsync();
        cancellationToken.ThrowIfCancellationRequested();
    }

    private long Ticks(TimeSpan span) => (long)(span.TotalSeconds * time.TimestampFrequency);

    private static TaskCompletionSource NewSignal() => new(TaskCreationOptions.RunContinuationsAsynchronously);
}
