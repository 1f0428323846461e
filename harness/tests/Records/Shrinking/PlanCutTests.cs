using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Steps;
using Elastickv.Jepsen.Harness.Records.Shrinking;
using Elastickv.Jepsen.Harness.Tests.Fakes;
using Elastickv.Jepsen.Harness.Tests.Plans;

namespace Elastickv.Jepsen.Harness.Tests.Records.Shrinking;

[TestFixture]
internal sealed class PlanCutTests
{
    [TestCase(null, "snapshot sent")]
    [TestCase("elected", "elected")]
    public void A_step_during_a_removed_fault_inherits_its_log_line_unless_it_has_one(string? own, string expected)
    {
        var plan = PlanSample.Of(
            PlanSample.Kill("f1", "n1", new Trigger { Log = "snapshot sent" }),
            PlanSample.Kill("f2", "n2", new Trigger { During = "f1", Log = own }),
            PlanSample.End("f1"),
            PlanSample.End("f2"));

        var cut = PlanCut.WithoutFaults(plan, new HashSet<string>(StringComparer.Ordinal) { "f1" });

        Assert.That(cut.Steps[0].When.Log, Is.EqualTo(expected));
    }

    [Test]
    public void Steps_that_waited_for_a_removed_fault_wait_for_its_predecessors()
    {
        var plan = PlanSample.Of(
            PlanSample.Rollout(RolloutAction.Bootstrap),
            PlanSample.Kill("f1", "n1", new Trigger { After = [RolloutAction.Bootstrap] }),
            PlanSample.Capture("f1", "f1-kill"),
            PlanSample.End("f1", 2),
            PlanSample.Kill("f2", "n2", new Trigger { After = ["f1-end"] }),
            PlanSample.End("f2"));

        var cut = PlanCut.WithoutFaults(plan, new HashSet<string>(StringComparer.Ordinal) { "f1" });

        Assert.Multiple(() =>
        {
            Assert.That(cut.Steps.Select(step => step.Id), Is.EqualTo([RolloutAction.Bootstrap, "f2", "f2-end"]));
            Assert.That(cut.Steps[1].When.After, Is.EqualTo([RolloutAction.Bootstrap]));
        });
    }

    [Test]
    public void A_step_during_a_removed_fault_keeps_its_time_and_target()
    {
        var plan = PlanSample.Of(
            PlanSample.Kill("f1", FaultTarget.Leader, new Trigger { Delay = TimeSpan.FromSeconds(3) }),
            PlanSample.Begin("f2", new FakeDelay(), FaultTarget.SameAs("f1"), new Trigger { During = "f1", Delay = TimeSpan.FromSeconds(1) }),
            PlanSample.End("f1"),
            PlanSample.End("f2"));

        var cut = PlanCut.WithoutFaults(plan, new HashSet<string>(StringComparer.Ordinal) { "f1" });

        PlanValidator.Validate(cut, "cut");
        Assert.Multiple(() =>
        {
            Assert.That(cut.Steps[0].When, Has.Property("During").Null.And.Property("Delay").EqualTo(TimeSpan.FromSeconds(4)));
            Assert.That(((FaultBeginStep)cut.Steps[0]).Fault.Targets, Is.EqualTo([FaultTarget.Leader]));
        });
    }
}
