using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>Checks that a cluster can be restored from only an offloaded snapshot, the sidecars and the KEK.</summary>
internal sealed class RestoreFromSnapshot : Scenario
{
    public override string Name => "snapshot-restore";

    public override string Summary =>
        "After the rollout, publishes a snapshot and starts a new cluster from it, with each node's latest sidecar.";

    public override ImmutableArray<string> Ids => ["D-05", "D-162"];

    public override ImmutableArray<Expectation> Expects =>
    [
        new("The restored cluster starts, with every acknowledged value.", ["refusals", "linearizable", "durable"]),
        new("The published snapshot is encrypted.", ["canary-scan", "envelopes"]),
        new("The restored cluster uses no nonce of its source.", ["nonces"]),
    ];

    public override PlanSettings Settle(PlanSettings usual) =>
        usual with { Workload = "cold-values,registers", SnapshotCount = 200 };

    public override void Write(Script script)
    {
        script.RollOut(RolloutAction.EnableStorageEnvelope).Grow(60).RollOut().Grow(150);
        script.Do(new SnapshotRestore(), 0, script.Everyone).Elect().Grow(300);
    }
}
