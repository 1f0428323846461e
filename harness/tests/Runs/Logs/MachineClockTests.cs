using System.Threading.Channels;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Harness.Runs.Logs;
using Elastickv.Jepsen.Harness.Tests.Fakes;
using Microsoft.Extensions.Time.Testing;

namespace Elastickv.Jepsen.Harness.Tests.Runs.Logs;

internal sealed class MachineClockTests
{
    [Test]
    public async Task Only_wall_clock_changes_are_recorded_with_their_size()
    {
        var time = new WallClock();
        var events = new EventList(time);
        using var watching = new CancellationTokenSource();
        var watch = new MachineClock(events.Timeline, time).WatchAsync(watching.Token);
        foreach (var seconds in (int[])[0, 7, 7, -2])
        {
            await time.TimersSet.Reader.ReadAsync();
            time.Ahead = TimeSpan.FromSeconds(seconds);
            time.Monotonic.Advance(TimeSpan.FromSeconds(1));
        }

        await time.TimersSet.Reader.ReadAsync();
        await watching.CancelAsync();
        await watch;

        Assert.That(events.Names(RunEventKind.Note), Is.All.EqualTo(RunNote.ClockSet));
        Assert.That(events.Details(RunEventKind.Note), Is.EqualTo(new[] { "by +7.0 s", "by -9.0 s" }));
    }

    /// <summary>A fake clock whose wall time can be set apart from its monotonic time.</summary>
    private sealed class WallClock : TimeProvider
    {
        public TimeSpan Ahead { get; set; }

        public FakeTimeProvider Monotonic { get; } = new();

        public Channel<ITimer> TimersSet { get; } = Channel.CreateUnbounded<ITimer>();

        public override long TimestampFrequency => Monotonic.TimestampFrequency;

        public override long GetTimestamp() => Monotonic.GetTimestamp();

        public override DateTimeOffset GetUtcNow() => Monotonic.GetUtcNow() + Ahead;

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            var timer = Monotonic.CreateTimer(callback, state, dueTime, period);
            TimersSet.Writer.TryWrite(timer);
            return timer;
        }
    }
}
