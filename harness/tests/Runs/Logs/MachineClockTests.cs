using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Harness.Runs.Logs;
using Elastickv.Jepsen.Harness.Tests.Fakes;

namespace Elastickv.Jepsen.Harness.Tests.Runs.Logs;

public sealed class MachineClockTests
{
    private const int PatienceMs = 10_000;
    private const int PollMs = 10;

    [Test]
    public async Task Only_wall_clock_changes_are_recorded_with_their_size()
    {
        var time = new WallClock();
        var events = new EventList(time);
        using var watching = new CancellationTokenSource();
        var watch = new MachineClock(events.Timeline, time).WatchAsync(watching.Token);
        await Task.Delay(TimeSpan.FromSeconds(0.3));
        Assert.That(events.All, Is.Empty);

        time.Ahead = TimeSpan.FromSeconds(7);
        Assert.That(() => events.All.Count, Is.EqualTo(1).After(PatienceMs, PollMs));
        time.Ahead = TimeSpan.FromSeconds(-2);
        Assert.That(() => events.All.Count, Is.EqualTo(2).After(PatienceMs, PollMs));
        await watching.CancelAsync();
        await watch;

        Assert.That(events.Names(RunEventKind.Note), Is.All.EqualTo(RunNote.ClockSet));
        Assert.That(events.Details(RunEventKind.Note), Is.EqualTo(new[] { "by +7.0 s", "by -9.0 s" }));
    }

    /// <summary>The system's time, for somebody to set.</summary>
    private sealed class WallClock : TimeProvider
    {
        public TimeSpan Ahead { get; set; }

        public override DateTimeOffset GetUtcNow() => System.GetUtcNow() + Ahead;
    }
}
