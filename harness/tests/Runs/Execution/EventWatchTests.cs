using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Runs.Execution;
using Elastickv.Jepsen.Harness.Tests.Fakes;

namespace Elastickv.Jepsen.Harness.Tests.Runs.Execution;

/// <summary>What happens while a step waits. Each change is made only once the watch has looked at what there was before.</summary>
[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal class EventWatchTests
{
    private readonly MemoryCluster _cluster = new();
    private readonly EventWatch _watch;
    private volatile int _asked;
    private ulong _committed = 100;

    public EventWatchTests()
    {
        var control = new MemoryControl(_cluster)
        {
            Position = node =>
            {
                Interlocked.Increment(ref _asked);
                return new LogPosition(node.Id == "n2" ? Interlocked.Read(ref _committed) : 7, 7);
            },
        };
        _watch = new EventWatch(_cluster, control, new FastTime(20));
    }

    [SetUp]
    public Task StartCluster() => _cluster.StartAsync(CancellationToken.None);

    [Test]
    public async Task Entries_are_counted_on_the_node_that_is_furthest()
    {
        var waiting = _watch.ForEntriesAsync(10, CancellationToken.None);
        await LookedAsync();
        Interlocked.Exchange(ref _committed, 109);
        await LookedAsync();
        Assert.That(waiting.IsCompleted, Is.False);

        Interlocked.Exchange(ref _committed, 110);

        await waiting;
    }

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

        Assert.That(() => _watch.ForEntriesAsync(1, timeUp.Token), Throws.InstanceOf<OperationCanceledException>());
    }

    /// <summary>Waits until the watch has asked every node twice more: then it has seen everything that was there before.</summary>
    private Task LookedAsync()
    {
        var before = _asked;
        return Eventually.IsTrue(() => _asked >= before + (2 * _cluster.Nodes.Count), "the watch has looked");
    }
}
