namespace Elastickv.Jepsen.Harness.Tests.Fakes;

/// <summary>
/// A clock that runs faster while the test that created it waits for a timer. While one of the test's tasks runs, or a
/// timer is overdue, it runs at normal speed, so that the delays of a busy machine are not multiplied.
/// </summary>
internal sealed class FastTime : TimeProvider
{
    /// <summary>How late the system's timers fire on an idle machine.</summary>
    private static readonly TimeSpan Resolution = TimeSpan.FromMilliseconds(4);

    private static readonly AsyncLocal<FastTime?> Current = new(change =>
    {
        // The test runner's own threads keep the context while they wait.
        if (!Thread.CurrentThread.IsThreadPoolThread)
            return;
        change.CurrentValue?.CountRunning(1);
        change.PreviousValue?.CountRunning(-1);
    });

    private readonly Lock _lock = new();
    private readonly Dictionary<FastTimer, TimeSpan> _due = [];
    private readonly int _factor;
    private long _lastRead = System.GetTimestamp();
    private TimeSpan _now = TimeSpan.FromDays(1);
    private int _running;

    public FastTime(int factor)
    {
        _factor = factor;
        Current.Value = this;
    }

    public override long TimestampFrequency => TimeSpan.TicksPerSecond;

    public override long GetTimestamp() => Advance().Ticks;

    public override DateTimeOffset GetUtcNow() => DateTimeOffset.UnixEpoch + Advance();

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        var timer = new FastTimer(this, () => callback(state));
        timer.Change(dueTime, period);
        return timer;
    }

    private TimeSpan Advance()
    {
        lock (_lock)
        {
            var read = System.GetTimestamp();
            var passed = System.GetElapsedTime(_lastRead, read);
            var room = _running > 0 || _due.Count == 0 ? passed : _due.Values.Min() + (Resolution * _factor) - _now;
            _lastRead = read;
            _now += TimeSpan.FromTicks(1 + Math.Clamp(room.Ticks, passed.Ticks, passed.Ticks * _factor));
            return _now;
        }
    }

    private void CountRunning(int change)
    {
        lock (_lock)
        {
            Advance();
            _running += change;
        }
    }

    private sealed class FastTimer : ITimer
    {
        private readonly FastTime _time;
        private readonly ITimer _alarm;
        private TimeSpan _period;

        public FastTimer(FastTime time, Action fire)
        {
            _time = time;
            _alarm = System.CreateTimer(_ => FireIfDue(fire), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        }

        public bool Change(TimeSpan dueTime, TimeSpan period)
        {
            lock (_time._lock)
            {
                var now = _time.Advance();
                _period = period > TimeSpan.Zero ? period : Timeout.InfiniteTimeSpan;
                _time._due.Remove(this);
                return dueTime == Timeout.InfiniteTimeSpan || (Arm(dueTime) && _time._due.TryAdd(this, now + dueTime));
            }
        }

        public void Dispose()
        {
            _alarm.Dispose();
            Change(Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        }

        public ValueTask DisposeAsync()
        {
            Dispose();
            return ValueTask.CompletedTask;
        }

        private bool Arm(TimeSpan left) => _alarm.Change(
            TimeSpan.FromMilliseconds(Math.Ceiling(left.TotalMilliseconds / _time._factor)), Timeout.InfiniteTimeSpan);

        private void FireIfDue(Action fire)
        {
            lock (_time._lock)
            {
                if (!_time._due.TryGetValue(this, out var due))
                    return;
                var left = due - _time.Advance();
                if (left > TimeSpan.Zero)
                {
                    Arm(left);
                    return;
                }

                Change(_period, _period);
            }

            fire();
        }
    }
}
