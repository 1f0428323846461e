using Microsoft.Extensions.Time.Testing;

namespace Elastickv.Jepsen.Harness.Tests;

/// <summary>A clock that only moves when the test says so, and tells how many wait for it.</summary>
internal sealed class ManualTime : FakeTimeProvider
{
    private int _waiting;

    /// <summary>How many timers are set.</summary>
    public int Waiting => Volatile.Read(ref _waiting);

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        // A timer counts only once it is set, or a test could advance the clock too early.
        var timer = base.CreateTimer(callback, state, dueTime, period);
        Interlocked.Increment(ref _waiting);
        return new Counted(timer, () => Interlocked.Decrement(ref _waiting));
    }

    private sealed class Counted(ITimer timer, Action disposed) : ITimer
    {
        private Action? _disposed = disposed;

        public bool Change(TimeSpan dueTime, TimeSpan period) => timer.Change(dueTime, period);

        public void Dispose()
        {
            timer.Dispose();
            Interlocked.Exchange(ref _disposed, null)?.Invoke();
        }

        public ValueTask DisposeAsync()
        {
            Dispose();
            return ValueTask.CompletedTask;
        }
    }
}
