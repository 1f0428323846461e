namespace Elastickv.Jepsen.Harness.Tests.Fakes;

/// <summary>
/// A clock that runs faster while the test that created it waits for a timer, and stands still while it has none.
/// Timers fire one by one in the order of their times. The clock moves only in short steps, so the stalls of a busy
/// machine make a test slower, and do not use up its timeouts.
/// </summary>
internal sealed class FastTime : TimeProvider
{
    /// <summary>The real time between two steps, and the most that one step counts.</summary>
    private static readonly TimeSpan Step = TimeSpan.FromMilliseconds(4);

    /// <summary>What a step counts while the test computes, which takes a busy machine many times longer.</summary>
    private static readonly TimeSpan BusyStep = Step / 20;

    private static readonly AsyncLocal<FastTime?> Current = new(change =>
    {
        // The test runner's own threads keep the context while they wait, so their state has to be asked.
        if (!Thread.CurrentThread.IsThreadPoolThread)
        {
            change.PreviousValue?._runner = null;
            change.CurrentValue?._runner = Thread.CurrentThread;
            return;
        }

        change.CurrentValue?.CountRunning(1);
        change.PreviousValue?.CountRunning(-1);
    });

    private readonly Lock _lock = new();
    private readonly List<FastTimer> _timers = [];
    private readonly int _factor;
    private TimeSpan _now = TimeSpan.FromDays(1);
    private ITimer? _nextStep;
    private long _steps;
    private int _running;
    private volatile Thread? _runner;

    public FastTime(int factor)
    {
        _factor = factor;
        Current.Value = this;
    }

    public override long TimestampFrequency => TimeSpan.TicksPerSecond;

    private bool IsBusy => _running > 0 || _runner?.ThreadState is ThreadState.Running or ThreadState.Background;

    public override long GetTimestamp()
    {
        lock (_lock)
            return (_now += TimeSpan.FromTicks(1)).Ticks;
    }

    public override DateTimeOffset GetUtcNow() => DateTimeOffset.UnixEpoch.AddTicks(GetTimestamp());

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        var timer = new FastTimer(this, () => callback(state));
        timer.Change(dueTime, period);
        return timer;
    }

    /// <summary>Lets time pass in which no timer fires, as on a suspended machine.</summary>
    public void Skip(TimeSpan duration)
    {
        lock (_lock)
            _now += duration;
    }

    private void CountRunning(int change) => Interlocked.Add(ref _running, change);

    private void ScheduleStep()
    {
        if (_nextStep is not null || _timers.Count == 0)
            return;
        using (ExecutionContext.SuppressFlow())
            _nextStep = System.CreateTimer(_ => TakeStep(), null, Step, Timeout.InfiniteTimeSpan);
    }

    /// <summary>A task that runs may be blocked on a timer, so the clock then creeps on.</summary>
    private void TakeStep()
    {
        TimeSpan end;
        long step;
        lock (_lock)
        {
            _nextStep?.Dispose();
            _nextStep = null;
            ScheduleStep();
            (end, step) = (_now + (IsBusy ? BusyStep : Step * _factor), ++_steps);
        }

        FireNext(end, step);
    }

    private void FireNext(TimeSpan end, long step)
    {
        FastTimer? next;
        lock (_lock)
        {
            if (step != _steps || (next = _timers.MinBy(timer => timer.Due)) is null)
                return;
            if (IsBusy && end > _now + BusyStep)
                end = _now + BusyStep;
            _now = TimeSpan.FromTicks(Math.Max(_now.Ticks, Math.Min(next.Due.Ticks, end.Ticks)));
            if (next.Due > _now)
                return;
            next.Change(next.Period, next.Period);
        }

        next.Fire();

        // What the timer has set off is ahead in the queue.
        ThreadPool.UnsafeQueueUserWorkItem(_ => FireNext(end, step), null);
    }

    private sealed class FastTimer(FastTime time, Action fire) : ITimer
    {
        public TimeSpan Due { get; private set; }

        public TimeSpan Period { get; private set; }

        public void Fire() => fire();

        public bool Change(TimeSpan dueTime, TimeSpan period)
        {
            lock (time._lock)
            {
                (Due, Period) = (time._now + dueTime, period > TimeSpan.Zero ? period : Timeout.InfiniteTimeSpan);
                time._timers.Remove(this);
                if (dueTime != Timeout.InfiniteTimeSpan)
                    time._timers.Add(this);
                time.ScheduleStep();
                return true;
            }
        }

        public void Dispose() => Change(Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);

        public ValueTask DisposeAsync()
        {
            Dispose();
            return ValueTask.CompletedTask;
        }
    }
}
