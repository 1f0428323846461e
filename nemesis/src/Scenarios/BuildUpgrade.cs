using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Upgrades nodes one by one during the rollout, so that two builds share the cluster. Without <c>--upgrade-from</c>,
/// both are the build under test.
/// </summary>
internal sealed class BuildUpgrade : Scenario
{
    public override string Name => "build-upgrade";

    public override string Summary =>
        "Upgrades one node in each phase of the rollout, rolls one back before the last upgrade, "
        + "and then rotates the keys at a start.";

    public override ImmutableArray<string> Ids => ["D-158"];

    public override ImmutableArray<Expectation> Expects =>
    [
        new(
            "Each build starts on what the other has written, and both serve together.",
            ["refusals", "live", "linearizable", "durable"]),
        new("A node that is told to rotate on startup does so.", ["probes"]),
    ];

    public override PlanSettings Settle(PlanSettings usual) =>
        usual.WithLightLoad() with { Upgrades = true };

    public override void Write(Script script)
    {
        string[] steps = [RolloutAction.Bootstrap, RolloutAction.RotateStorage, RolloutAction.RotateRaft];
        foreach (var (index, node) in script.Everyone.Index())
        {
            // Once every node is upgraded, the cluster may switch to formats that the previous build rejects.
            if (index > 0 && index == script.Everyone.Length - 1)
            {
                var back = script.Begin(new RollbackNode(), script.Everyone[0]);
                script.Elect().Grow(60).End(back).Elect().Grow(30);
            }

            script.Do(new UpgradeNode(), 0, node).Elect().Grow(30);
            if (index < steps.Length)
                script.RollOut(steps[index]).Grow(30);
        }

        script.RollOut().Do(new Kill(), 0.5, FaultTarget.Leader).Elect().Grow(30);
        script.Do(new RotateOnStartup(), 0.5, FaultTarget.Follower(1)).Elect().Grow(60);
    }
}
