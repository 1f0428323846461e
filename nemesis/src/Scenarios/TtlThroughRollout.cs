using System.Collections.Immutable;
using System.ComponentModel;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>A value's end stands beside it, in clear or sealed: whoever reads it in the wrong place or under the wrong key serves it too long, or not at all.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class TtlThroughRollout : Scenario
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
