using Elastickv.Jepsen.Harness.Runs.Execution;
using Elastickv.Jepsen.Harness.Tests.Fakes;

namespace Elastickv.Jepsen.Harness.Tests.Runs.Execution;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal class EventWatchTests
{
    private readonly MemoryCluster _cluster = new();
    private readonly EventWatch _watch;

    public EventWatchTests() => _watch = new EventWatch(_cluster, new FastTime(20));

    [SetUp]
    public Task StartCluster() => _cluster.StartAsync(CancellationToken.None);

    [Test]
    public async Task Waiting_for_a_log_line_ignores_earlier_lines()
    {
        _cluster.MemoryNodes[1].Log.Add("12:00 snapshot written");
        var waiting = _watch.ForLineAsync("snapshot", CancellationToken.None);
        _cluster.MemoryNodes[1].Log.Add("12:01 something else");
        Assert.That(waiting.IsCompleted, Is.False);

        _cluster.MemoryNodes[1].Log.Add("12:02 snapshot written");

        await waiting;
    }

    [Test]
    public void A_wait_for_an_event_that_never_occurs_ends_on_cancellation()
    {
        using var timeUp = new CancellationTokenSource(TimeSpan.FromMilliseconds(50));

        Assert.That(() => _watch.ForLineAsync("never", timeUp.Token), Throws.InstanceOf<OperationCanceledException>());
    }
}
