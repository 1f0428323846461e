using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Re-encrypts old values and retires the old keys, after which no cleartext may remain. Requires those admin calls.
/// </summary>
internal sealed class RewriteAndRetire : Scenario
{
    public override string Name => "rewrite-and-retire";

    public override string Summary =>
        "Under load, re-encrypts old values, retires the first keys and restarts each node. A key must not be retired "
        + "while it is in use, or while a voter or learner is down.";

    public override ImmutableArray<string> Ids => ["D-30", "D-131", "D-165", "D-166"];

    public override ImmutableArray<Expectation> Expects =>
    [
        new("A key is not retired while a restart or a read may need it.", ["admin", "refusals", "envelopes"]),
        new("Retired keys leave no copy and no writer.", ["rollout", "key-operations", "writer-registry"]),
        new("No cleartext value remains.", ["canary-scan"]),
        new("Re-encryption changes no value.", ["linearizable", "durable", "replicas"]),
    ];

    public override PlanSettings Settle(PlanSettings usual) => usual.WithLightLoad().WithSnapshots();

    public override void Write(Script script)
    {
        script.RollOut(RolloutAction.EnableStorageEnvelope).Grow(60).RollOut();
        script.Do(new AdminEarly { Way = AdminEarly.Retirement }, 0, FaultTarget.Leader);

        // The step is repeated until it is allowed, so a key that goes too soon leaves entries behind.
        script.Take(RolloutAction.RetireRaft);

        // Only the absent member then has snapshots under the old key, and it cannot say so.
        var learner = script.Begin(new Learner(), FaultTarget.Follower(1));
        var absence = script.Grow(20).Take(RolloutAction.RewriteValues).Begin(new Kill(), FaultTarget.SameAs(learner));
        script.Grow(400).Do(new AdminEarly(), 0, FaultTarget.Leader).End(absence).End(learner);
        absence = script.Grow(20).Begin(new Kill(), FaultTarget.SameAs(learner));
        script.Elect().Do(new AdminEarly(), 0, FaultTarget.Leader).End(absence);
        script.Take(RolloutAction.RetireStorage);
        foreach (var node in script.Everyone)
            script.Do(new Kill(), 0, node).Grow(20);
    }
}
