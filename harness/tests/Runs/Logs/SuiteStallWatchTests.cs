using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Harness.Runs.Logs;
using Elastickv.Jepsen.Harness.Tests.Fakes;
using Microsoft.Extensions.Time.Testing;

namespace Elastickv.Jepsen.Harness.Tests.Runs.Logs;

internal sealed class SuiteStallWatchTests
{
    [TestCase(0.2, ExpectedResult = "")]
    [TestCase(3.1, ExpectedResult = "the suite could not run for 3.0 s")]
    public async Task<string> Only_a_long_delay_of_its_timer_is_recorded(double seconds)
    {
        var time = new FakeTimeProvider();
        var events = new EventList(time);
        using var watching = new CancellationTokenSource();
        var watch = new SuiteStallWatch(events.Timeline, time).WatchAsync(watching.Token);

        time.Advance(TimeSpan.FromSeconds(seconds));
        await watching.CancelAsync();
        await watch;

        return string.Join('\n', events.Details(RunEventKind.Note));
    }
}
