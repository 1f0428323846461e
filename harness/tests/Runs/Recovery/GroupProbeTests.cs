using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Runs.Recovery;
using Elastickv.Jepsen.Harness.Tests.Fakes;

namespace Elastickv.Jepsen.Harness.Tests.Runs.Recovery;

internal sealed class GroupProbeTests
{
    [TestCase(new int[0])]
    [TestCase(new[] { 3 })]
    public async Task Exactly_the_groups_that_take_no_write_are_recorded(int[] stuck)
    {
        var events = new EventList(new FastTime(100));
        await using var cluster = new MemoryCluster { Groups = 3 };
        await cluster.StartAsync(default);
        var control = new MemoryControl(cluster);
        control.StuckGroups.UnionWith(stuck);

        await new GroupProbe(cluster, control, events.Timeline, events.Clock.Time).RunAsync(default);

        Assert.That(events.All.SelectMany(happened => ((GroupsUnavailable)happened.Data!).Groups), Is.EqualTo(stuck));
    }
}
