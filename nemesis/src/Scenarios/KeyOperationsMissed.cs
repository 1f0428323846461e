using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>Retires and rewraps keys while one member is a learner or catches up only by snapshot.</summary>
internal sealed class KeyOperationsMissed : Scenario
{
    public override string Name => "key-operations-missed";

    public override string Summary =>
        "Retires a storage key while one member is a learner. A follower then learns of a Raft key's retirement and of "
        + "a rewrap only from snapshots.";

    public override ImmutableArray<string> Ids => ["D-61", "D-164", "D-166"];

    public override ImmutableArray<Expectation> Expects =>
    [
        new("A retirement or a rewrap takes no key that a learner needs.", ["admin", "envelopes"]),
        new("A follower that catches up by snapshot keeps no former key.", ["key-operations", "sidecars", "refusals"]),
    ];

    public override PlanSettings Settle(PlanSettings usual) => usual.WithLightLoad().WithSnapshots();

    public override void Write(Script script)
    {
        var last = script.Everyone[^1];
        script.RollOut(RolloutAction.EnableStorageEnvelope).Grow(60).RollOut();
        foreach (var node in script.Everyone[..^1])
            script.Do(new NewKek(), 0, node).Grow(5);
        var learner = script.Begin(new Learner(), last);
        script.Grow(60).Do(new AdminEarly { Way = AdminEarly.Rewrap }, 0, FaultTarget.Leader);
        script.Take(RolloutAction.RetireStorage, key: 1).End(learner).Do(new NewKek(), 0, last).Grow(30);
        script.Miss(RolloutAction.RetireRaft).Grow(30).Miss(RolloutAction.RewrapKeys);
    }
}
