using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Runs.Recovery;
using Elastickv.Jepsen.Harness.Tests.Fakes;

namespace Elastickv.Jepsen.Harness.Tests.Runs.Recovery;

internal class SupervisedNodeTests
{
    [Test]
    public async Task An_exit_that_is_recorded_late_keeps_its_age()
    {
        const int Hour = 3600;
        await using var cluster = new MemoryCluster();
        var (node, events, time) = (cluster.MemoryNodes[0], new EventList(), TimeProvider.System);
        node.Die("panic", endedAt: time.GetTimestamp() - (Hour * time.TimestampFrequency));

        new SupervisedNode(node).RecordExit(events.Timeline);

        Assert.That(((NodeExited)events.All.Single().Data!).SecondsAgo / Hour, Is.EqualTo(1));
    }
}
