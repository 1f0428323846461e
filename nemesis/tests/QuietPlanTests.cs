using Elastickv.Jepsen.Harness.Plans.Generation;
using Elastickv.Jepsen.Harness.Plans.Steps;
using Elastickv.Jepsen.Harness.Tests.Plans;

namespace Elastickv.Jepsen.Nemesis.Tests;

internal sealed class QuietPlanTests
{
    [Test]
    public void The_schedule_leaves_room_for_each_quiet_time([Range(1, 10)] int seed)
    {
        var settings = PlanSample.Settings with
        {
            TimeLimit = TimeSpan.FromSeconds(70),
            EveryPhase = true,
            Faults = ["kill", "partition-leader", "wipe-sidecar"],
        };

        var steps = PlanGenerator.Generate((ulong)seed, settings, FaultCatalogue.All).Steps;

        var followed = (
            from quiet in steps.OfType<WaitStep>()
            from next in steps
            where next.When.After.Contains(quiet.Id)
            let before = steps.TakeWhile(step => step.Id != quiet.Id).Max(step => step.When.At)
            select (Room: next.When.At - before, Quiet: quiet.When.Delay + next.When.Delay)).ToList();
        Assert.That(followed, Is.Not.Empty);
        Assert.That(followed.Select(one => one.Quiet), Is.All.EqualTo(TimeSpan.FromSeconds(8)));
        Assert.That(followed.Select(one => one.Room), Is.All.AtLeast(TimeSpan.FromSeconds(8)));
    }
}
