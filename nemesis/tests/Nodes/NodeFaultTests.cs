using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Tests.Nodes;

internal sealed class NodeFaultTests : FaultFixture
{
    [TestCase("kill", "kill", NodeState.Stopped)]
    [TestCase("restart", "stop", NodeState.Stopped)]
    [TestCase("pause", "pause", NodeState.Paused)]
    public async Task Each_node_fault_makes_its_call_and_leaves_the_expected_state(string kind, string call, NodeState state)
    {
        await BeginAsync(On("n2", FaultCatalogue.All.Named(kind)));

        Assert.Multiple(() =>
        {
            Assert.That(Cluster.MemoryNodes[1].Calls[^1], Is.EqualTo(call));
            Assert.That(Cluster.Nodes.Select(node => node.State), Is.EqualTo(new[] { NodeState.Running, state, NodeState.Running }));
        });
    }

    [Test]
    public async Task TransferLeader_requests_a_leadership_transfer()
    {
        await BeginAsync(On("n1", new TransferLeader()));

        Assert.That(Control.Calls, Is.EqualTo(new[] { "transfer n1" }));
    }

    [Test]
    public async Task TransferBack_moves_leadership_to_the_next_running_node_and_back()
    {
        await Cluster.Nodes[1].KillAsync(default);
        var fault = On("n1", new TransferBack());
        await BeginAsync(fault);
        var detail = await fault.EndAsync(Scene, default);

        Assert.Multiple(() =>
        {
            Assert.That(Control.Calls, Is.EqualTo(new[] { "transfer n1 n3", "transfer n3 n1" }));
            Assert.That(detail, Is.Null);
        });
    }

    [Test]
    public async Task TransferBack_reports_when_the_node_does_not_regain_leadership()
    {
        var fault = On("n1", new TransferBack());
        await BeginAsync(fault);
        await Cluster.Nodes[0].KillAsync(default);

        Assert.That(await fault.EndAsync(Scene, default), Is.EqualTo("n1 did not regain leadership"));
    }

    [Test]
    public async Task Leadership_is_transferred_only_once_the_node_has_caught_up()
    {
        var polls = 0;
        Control.Position = node =>
        {
            if (node.Id != "n2" || ++polls > 3)
                return new(9, 9);
            Control.Calls.Add("behind");
            return new(1, 1);
        };

        await BeginAsync(On("n2", new MakeLeader()));

        Assert.That(Control.Calls, Is.EqualTo(["behind", "behind", "behind", "transfer n1 n2"]));
    }
}
