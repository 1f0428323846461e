using System.Globalization;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Steps;

namespace Elastickv.Jepsen.Harness.Tests.Plans;

internal sealed class KeyLifecycleTests
{
    [TestCase("rotate-storage:5 rotate-raft:6 rewrite-values retire-storage-key:3 rewrite-values retire-raft-key:2 retire-storage-key:1", true)]
    [TestCase("rewrap-keys rotate-raft:9 retire-raft-key:4", true)]
    [TestCase("rotate-storage", false)]
    [TestCase("rotate-storage:4", false)]
    [TestCase("retire-storage-key:3", false)]
    [TestCase("retire-storage-key:2", false)]
    [TestCase("retire-raft-key:2 retire-raft-key:2", false)]
    [TestCase("rewrite-values:1", false)]
    public void After_the_rollout_a_plan_may_have_any_legal_sequence_of_key_operations(string operations, bool isLegal)
    {
        var plan = PlanSample.Of([.. RolloutAction.InOrder.Concat(operations.Split(' ')).Select(Parse)]);

        Assert.That(() => PlanValidator.Validate(plan, "plan"), isLegal ? Throws.Nothing : Throws.InstanceOf<PlanException>());
    }

    [Test]
    public void No_step_names_a_key_before_the_rollout_is_complete()
    {
        var plan = PlanSample.Of(Parse("bootstrap", 0), Parse("rotate-storage:5", 1));

        Assert.That(() => PlanValidator.Validate(plan, "plan"), Throws.InstanceOf<PlanException>());
    }

    private static Step Parse(string text, int number) => PlanSample.Rollout(text.Split(':')[0]) with
    {
        Id = $"s{number}",
        Key = text.Split(':') is [_, var key] ? uint.Parse(key, CultureInfo.InvariantCulture) : null,
    };
}
