using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Writes keys with TTLs in every rollout phase, to check that they expire on time whether or not they are encrypted.
/// </summary>
internal sealed class TtlThroughRollout : Scenario
{
    public override string Name => "ttl-through-rollout";

    public override string Summary =>
        "Writes keys with TTLs of one to six seconds in every rollout phase, then restarts all nodes. Each key must "
        + "expire on time.";

    public override bool NeedsEncryption => false;

    public override ImmutableArray<string> Ids => ["D-29", "D-47", "D-151"];

    public override ImmutableArray<Expectation> Expects =>
    [
        new("A key is served until its TTL expires and not afterwards, whichever phase it was written in.", ["expiry"]),
    ];

    public override PlanSettings Settle(PlanSettings usual) => usual with { Workload = "registers,expiry" };

    public override void Write(Script script)
    {
        foreach (var action in RolloutAction.InOrder)
            script.RollOut(action).Pause(0.6);
        script.Do(new Kill(), 0, script.Everyone).Grow(200).Pause(3);
    }
}
