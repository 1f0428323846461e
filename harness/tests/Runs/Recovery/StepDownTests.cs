using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Runs.Recovery;
using Elastickv.Jepsen.Harness.Tests.Fakes;

namespace Elastickv.Jepsen.Harness.Tests.Runs.Recovery;

internal sealed class StepDownTests
{
    [TestCase(true, ExpectedResult = 1)]
    [TestCase(false, ExpectedResult = 0)]
    public async Task<int> A_removed_node_is_recorded_if_it_goes_on_leading(bool leads)
    {
        await using var cluster = new MemoryCluster();
        var control = new MemoryControl(cluster) { Position = _ => new LogPosition(1, 1) { Leads = leads } };
        var events = new EventList();
        var keeper = new NodeKeeper(cluster, control, events.Timeline, new FastTime(50));
        await cluster.StartAsync(default);

        Assert.That(await keeper.TakeOutAsync(cluster.Nodes[0], TimeSpan.FromMinutes(10), default), Is.True);

        return events.All.Count(recorded => recorded.Data is RemovedMemberLeads);
    }
}
