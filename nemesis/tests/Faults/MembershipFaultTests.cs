using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Tests.Faults;

internal sealed class MembershipFaultTests : FaultFixture
{
    private static readonly string[] Rebuilt = ["kill", "capture", "wipe", "join from now on", "resync", "start"];

    private Member Second => Control.Members.Single(member => member.Id == "n2");

    [TestCase(true, "remove n2,add learner n2,promote n2")]
    [TestCase(false, "remove n2,add voter n2")]
    public async Task A_node_that_lost_its_disk_is_removed_and_joins_anew(bool asLearner, string calls)
    {
        var fault = On("n2", new ReplaceMember { AsLearner = asLearner });

        await BeginAsync(fault);
        await EndAsync(fault);

        Assert.Multiple(() =>
        {
            Assert.That(string.Join(',', Control.Calls), Is.EqualTo(calls));
            Assert.That(Cluster.MemoryNodes[1].Calls.TakeLast(Rebuilt.Length), Is.EqualTo(Rebuilt), "it must know which nonces it has used before it starts");
            Assert.That(Starts, Is.EqualTo(new[] { StartReason.Newcomer }));
        });
    }

    [Test]
    public async Task A_learner_has_no_vote_until_the_fault_ends()
    {
        var fault = On("n2", new Learner());

        await BeginAsync(fault);
        Assert.That((Second.IsLearner, Cluster.Nodes[1].State), Is.EqualTo((true, NodeState.Running)));
        await EndAsync(fault);

        Assert.That(Second.IsLearner, Is.False);
    }

    [Test]
    public async Task A_renamed_member_gets_its_own_id_back_when_the_fault_is_healed()
    {
        var fault = On("n2", new RenameMember());

        await BeginAsync(fault);
        Assert.That(Control.Members.Select(member => (member.Id, member.IsLearner)), Is.EquivalentTo(new[] { ("n1", false), ("n3", false), ("n2-successor", false) }));
        await EndAsync(fault);

        Assert.That(Control.Members.Select(member => (member.Id, member.IsLearner)), Is.EquivalentTo(new[] { ("n1", false), ("n3", false), ("n2", false) }));
        Assert.That(Cluster.MemoryNodes[1].Calls.TakeLast(Rebuilt.Length), Is.EqualTo(Rebuilt), "it must know which nonces it has used under its own id");
    }

    [Test]
    public async Task A_lost_response_does_not_repeat_a_membership_change()
    {
        Control.Trouble.Enqueue((new GrpcException(GrpcStatus.DeadlineExceeded, "too late"), After: true));

        await BeginAsync(On("n2", new Learner()));

        Assert.That(Control.Calls, Is.EqualTo(new[] { "remove n2", "add learner n2" }));
    }

    [Test]
    public async Task A_node_loses_its_disk_only_once_its_epoch_is_registered()
    {
        var states = new List<NodeState>();
        Control.IsRegistered = node =>
        {
            states.Add(node.State);
            return states.Count > 1;
        };

        await BeginAsync(On("n2", new ReplaceMember()));

        Assert.That(states, Is.EqualTo(new[] { NodeState.Running, NodeState.Running }));
        Assert.That(Cluster.Nodes[1].State, Is.EqualTo(NodeState.Stopped));
    }
}
