using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>A value's end stands beside it, in clear or sealed: whoever reads it in the wrong place or under the wrong key serves it too long, or not at all.</summary>
public sealed class TtlThroughRollout : Scenario
{
    public override string Name => "ttl-through-rollout";

    public override string Summary => "Values that end after one to six seconds are written before, in and after each phase, and all nodes are restarted in between.";

    public override bool NeedsEncryption => false;

    public override ImmutableArray<string> Ids => ["D-29", "D-47", "D-151"];

    public override ImmutableArray<Expectation> Expects => [new("A value is served until its end and not after it, in whatever phase it was written.", ["expiry"])];

    public override PlanSettings Settle(PlanSettings usual) => usual with { Workload = "registers,expiry" };

    public override void Write(Script script)
    {
        foreach (var action in RolloutAction.InOrder)
            script.RollOut(action).Pause(0.6);
        script.Do(new Kill(), 0, script.Everyone).Grow(200).Pause(3);
    }
}
