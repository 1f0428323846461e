using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>Restarts the nodes one at a time, under load, after every rollout step.</summary>
internal sealed class RollingRestartEachPhase : Scenario
{
    public override string Name => "rolling-restart-each-phase";

    public override string Summary =>
        "After each rollout step, restarts the nodes one at a time under load. Every node must rejoin.";

    public override bool NeedsEncryption => false;

    public override ImmutableArray<string> Ids => ["D-55", "D-85", "D-122", "D-123", "D-151"];

    public override ImmutableArray<Expectation> Expects =>
    [
        new("A node restarted in any rollout phase rejoins while the others keep serving.", ["refusals"]),
    ];

    public override PlanSettings Settle(PlanSettings usual) => usual.WithLightLoad();

    public override void Write(Script script)
    {
        foreach (var action in RolloutAction.InOrder[1..])
        {
            script.RollOut(action);
            foreach (var node in script.Everyone)
                script.Do(new Restart(), 0, node).Grow(5);
        }
    }
}
