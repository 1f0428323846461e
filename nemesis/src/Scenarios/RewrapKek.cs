using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>The data keys stay, and only what protects them changes. It is unsupported on a node that knows one KEK only.</summary>
public sealed class RewrapKek : Scenario
{
    public override string Name => "rewrap-kek";

    public override string Summary => "Under load every node gets the next KEK, the keys are wrapped under it, and every node loses the old one.";

    public override ImmutableArray<string> Ids => ["D-85", "D-96", "D-151"];

    public override ImmutableArray<Expectation> Expects =>
    [
        new("No key is wrapped under a KEK that a node lacks.", ["admin"]),
        new("Once they are, every node starts with the next KEK alone, and none with the old one.", ["refusals", "rollout"]),
        new("The data keys stay what they were, on every node alike.", ["sidecars", "envelopes", "linearizable", "durable"]),
    ];

    public override void Write(Script script)
    {
        script.RollOut();
        foreach (var node in script.Everyone[1..])
            script.Do(new NewKek(), 0, node).Grow(5);
        script.Do(new AdminEarly { Way = AdminEarly.Rewrap }, 0, FaultTarget.Leader).Do(new NewKek(), 0, script.Everyone[0]);
        script.Take(RolloutAction.RewrapKeys).Grow(20);
        foreach (var node in script.Everyone)
            script.Do(new NewKek { Alone = true }, 0, node).Grow(5);
    }
}
