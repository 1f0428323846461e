using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Runs.Recovery;

namespace Elastickv.Jepsen.Harness.Tests.Runs.Recovery;

internal class NodeStatusTests
{
    private static readonly NodeStatus First = new("n1");
    private static readonly Tampering Wipe = new(StartReason.WipedSidecar, []);

    [Test]
    public void Two_consecutive_refusals_mark_a_node_as_lost()
    {
        Assert.That(First.Refuse().Refuse().Health, Is.EqualTo(Health.Lost));
        Assert.That(First.Refuse().Start().Refuse().Health, Is.EqualTo(Health.RefusedOnce));
    }

    [Test]
    public void An_expected_refusal_leaves_the_node_healthy()
    {
        Assert.That(First.Tamper(Wipe).Refuse().Health, Is.EqualTo(Health.Healthy));
        Assert.That(First.ExpectExit().TakeDown().Refuse().Health, Is.EqualTo(Health.Healthy));
    }

    [Test]
    public void A_former_writer_lacks_its_epochs_until_it_is_repaired_or_renamed()
    {
        var removed = First.Tamper(Wipe).Remove("n1", hadKeys: false).Remove("n1", hadKeys: false);

        Assert.That((removed.Sidecar, removed.Membership), Is.EqualTo((SidecarCondition.Wiped, Membership.Joining)));
        Assert.That(removed.Tampering, Is.Null);
        Assert.That(removed.Rename("other").Sidecar, Is.EqualTo(SidecarCondition.Intact));
    }
}
