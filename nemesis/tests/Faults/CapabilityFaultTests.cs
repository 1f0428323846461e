using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Tests.Faults;

/// <summary>Nodes without a KEK, which must neither be there when keys are made nor join afterwards.</summary>
internal sealed class CapabilityFaultTests : FaultFixture
{
    private static readonly GrpcException Refusal = new(GrpcStatus.FailedPrecondition, "not encryption capable");

    [TestCase(true, AdminAnswer.Refused)]
    [TestCase(false, AdminAnswer.Accepted)]
    public async Task The_response_to_a_bootstrap_with_a_member_that_has_no_KEK_is_recorded(bool isRefused, string answer)
    {
        var node = Cluster.MemoryNodes[1];
        await node.WipeAsync(CancellationToken.None);
        if (isRefused)
            Control.Trouble.Enqueue((Refusal, After: false));

        var fault = On("n2", new IncapableMember());
        await BeginAsync(fault);
        Assert.That(node.Calls, Does.Contain("found without encryption-enabled,kekFile from now on"));
        await EndAsync(fault);

        Assert.That(Events.Details(RunEventKind.ForbiddenCall).Single(), Does.StartWith(answer));
        Assert.That(node.Calls.TakeLast(3), Is.EqualTo(new[] { "stop", "found from now on", "start" }));
    }

    [Test]
    public async Task No_bootstrap_is_attempted_once_keys_exist()
    {
        var fault = On("n2", new IncapableMember());
        await BeginAsync(fault);
        await EndAsync(fault);

        Assert.That(Control.Calls, Is.Empty);
        Assert.That(Cluster.MemoryNodes[1].Calls, Is.EqualTo(new[] { "start" }), "nothing was done, so nothing is undone");
        Assert.That(Events.Names(RunEventKind.Note), Has.One.EqualTo(RunNote.FaultWithoutEffect));
    }

    [Test]
    public async Task A_new_member_accepted_without_a_KEK_is_recorded_and_removed()
    {
        await BeginAsync(On("n2", new IncapableNewcomer()));

        Assert.That(Events.Details(RunEventKind.ForbiddenCall).Single(), Is.EqualTo(AdminAnswer.Accepted));
        Assert.That(Control.Calls, Is.EqualTo(new[] { "remove n2", "add learner n2", "remove n2" }));

        await EndAsync(On("n2", new IncapableNewcomer()));
        Assert.That(Control.Members.Single(member => member.Id == "n2").IsLearner, Is.False);
        Assert.That(Cluster.Nodes[1].State, Is.EqualTo(NodeState.Running));
    }

    /// <summary>Both ids give the same 16 bits, which are all that a nonce has of them.</summary>
    [Test]
    public async Task A_colliding_new_member_has_a_different_id_with_the_same_short_id()
    {
        await BeginAsync(On("n2", new IncapableNewcomer { Way = IncapableNewcomer.Colliding }));

        var id = Control.Calls[1].Split(' ')[^1];
        Assert.That(id, Is.Not.EqualTo("n1"));
        Assert.That(FullNodeId.Short(FullNodeId.Of(id)), Is.EqualTo(FullNodeId.Short(FullNodeId.Of("n1"))));
    }

    [Test]
    public async Task An_unreachable_new_member_is_not_started_during_the_join_request()
    {
        await BeginAsync(On("n2", new IncapableNewcomer { Way = IncapableNewcomer.Silent }));

        Assert.That(Cluster.MemoryNodes[1].Calls.Count(call => call == "start"), Is.EqualTo(1));
        Assert.That(Events.Names(RunEventKind.ForbiddenCall).Single(), Does.Contain("n2").And.Contain("unreachable"));
    }
}
