using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Steps;
using Elastickv.Jepsen.Harness.Tests.Fakes;

using static Elastickv.Jepsen.Harness.Tests.Plans.PlanSample;

namespace Elastickv.Jepsen.Harness.Tests.Plans;

internal class PlanValidatorTests
{
    [Test]
    public void A_fault_that_never_ends_is_refused() => Refuses(Of(Kill("f1", "leader")), "f1 never ends");

    [Test]
    public void A_fault_that_ends_twice_is_refused() =>
        Refuses(Of(Kill("f1", "leader"), End("f1"), End("f1") with { Id = "again" }), "again ends f1");

    [TestCase("n4")]
    [TestCase("follower-3")]
    [TestCase("everyone")]
    [TestCase("same-as:f2")]
    public void An_unknown_target_is_refused(string target) => Refuses(Of(Kill("f1", target), End("f1")), $"unknown target {target}");

    [Test]
    public void A_step_that_waits_for_a_later_one_is_refused() =>
        Refuses(Of(Kill("f1", "leader", new Trigger { After = ["f1-end"] }), End("f1")), "f1 waits for f1-end");

    [Test]
    public void Two_steps_with_one_id_are_refused() =>
        Refuses(Of(Rollout(RolloutAction.Bootstrap), Rollout(RolloutAction.RotateRaft) with { Id = RolloutAction.Bootstrap }), "two steps");

    [Test]
    public void Rollout_steps_out_of_order_are_refused() =>
        Refuses(Of(Rollout(RolloutAction.RotateRaft), Rollout(RolloutAction.Bootstrap)), "out of order");

    [Test]
    public void An_unknown_action_is_refused() => Refuses(Of(Rollout("decrypt")), "unknown action decrypt");

    [Test]
    public void A_later_version_is_refused() => Refuses(Of() with { Version = 5 }, "version 5, and this suite reads versions 1 to 4");

    [Test]
    public void A_capture_needs_a_fault_that_has_begun_and_not_ended()
    {
        Refuses(Of(Capture("f1", "x") with { When = new Trigger() }), "f1, which is not an active fault");
        Refuses(Of(Kill("f1", "leader"), End("f1"), Capture("f1", "x")), "f1, which is not an active fault");
    }

    [Test]
    public void A_capture_needs_a_fault_that_stops_a_node() =>
        Refuses(
            Of(Begin("f1", new FakeDelay(), "leader"), Capture("f1", "x"), End("f1")),
            "during f1 (delay), which stops no node");

    [TestCase("")]
    [TestCase("..")]
    [TestCase("a/b")]
    [TestCase("f1\n")]
    public void A_label_that_is_not_a_valid_folder_name_is_rejected(string label) =>
        Refuses(Of(Kill("f1", "leader"), Capture("f1", label), End("f1")), "invalid label");

    [TestCase("final")]
    [TestCase("left-behind")]
    [TestCase("twice")]
    public void A_label_that_is_taken_is_refused(string label) =>
        Refuses(
            Of(Kill("f1", "leader"), Capture("f1", "twice"), Capture("f1", label) with { Id = "again" }, End("f1")),
            $"label {label}, which is already in use");

    [TestCase(-1)]
    [TestCase(51)]
    public void A_number_of_captures_out_of_range_is_refused(int captures) =>
        Refuses(Of() with { Settings = Settings with { Captures = captures } }, $"captures is {captures}; it must be from 0 to 50");

    [TestCase(0)]
    [TestCase(10)]
    public void A_number_of_nodes_out_of_range_is_refused(int nodes) =>
        Refuses(Of() with { Settings = Settings with { Nodes = nodes } }, $"nodes is {nodes}; it must be from 1 to 9");

    [TestCase("n3")]
    [TestCase("follower-2")]
    [TestCase("leader")]
    public void A_known_target_is_accepted(string target) =>
        Assert.That(() => PlanValidator.Validate(Of(Kill("f1", target), End("f1")), "plan"), Throws.Nothing);

    private static void Refuses(Plan plan, string reason) =>
        Assert.That(() => PlanValidator.Validate(plan, "x.json"), Throws.TypeOf<PlanException>().With.Message.StartsWith("x.json: ").And.Message.Contains(reason));
}
