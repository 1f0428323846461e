using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Replaces the KEK under load while the data keys stay the same. Requires a node that accepts two KEKs.
/// </summary>
internal sealed class RewrapKek : Scenario
{
    public override string Name => "rewrap-kek";

    public override string Summary =>
        "Under load, gives every node a new KEK, rewraps the data keys under it and removes the old KEK.";

    public override ImmutableArray<string> Ids => ["D-85", "D-96", "D-151"];

    public override ImmutableArray<Expectation> Expects =>
    [
        new("No key is wrapped under a KEK that some node lacks.", ["admin"]),
        new(
            "After the rewrap, every node starts with only the new KEK, and the old one opens no copy of a sidecar.",
            ["refusals", "rollout", "key-operations"]),
        new(
            "The data keys are unchanged and identical on every node.",
            ["sidecars", "envelopes", "linearizable", "durable"]),
    ];

    public override PlanSettings Settle(PlanSettings usual) => usual.WithLightLoad();

    public override void Write(Script script)
    {
        script.RollOut();
        foreach (var node in script.Everyone[1..])
            script.Do(new NewKek(), 0, node).Grow(5);

        // A leader without the new KEK could not wrap keys under it.
        script.Do(new MakeLeader(), 0, script.Everyone[^1]);
        script.Do(new AdminEarly { Way = AdminEarly.Rewrap }, 0, FaultTarget.Leader);
        script.Do(new NewKek(), 0, script.Everyone[0]);
        script.Take(RolloutAction.RewrapKeys).Grow(20);
        foreach (var node in script.Everyone)
            script.Do(new NewKek { Alone = true }, 0, node).Grow(5);
    }
}
