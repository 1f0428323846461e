using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Restarts a follower seconds before the storage cutover, then rebuilds its sidecar from the writer registry. If its
/// new epoch was never registered, nonces are reused.
/// </summary>
internal sealed class UnregisteredEpoch : Scenario
{
    public override string Name => "unregistered-epoch";

    public override string Summary =>
        "Restarts a follower before the storage cutover, deletes its keys.json right after it, and rebuilds the file "
        + "from the writer registry alone. No nonce may be reused.";

    public override ImmutableArray<string> Ids => ["D-94", "D-120"];

    public override ImmutableArray<Expectation> Expects =>
    [
        new("A sidecar that is rebuilt from the writer registry repeats no nonce.", ["nonces"]),
    ];

    /// <summary>Avoids snapshots, whose installation would overwrite the rows that first used the epoch.</summary>
    public override PlanSettings Settle(PlanSettings usual) => usual with { SnapshotCount = 100_000 };

    public override void Write(Script script)
    {
        var kill = script.RollOut(RolloutAction.Bootstrap).Grow(40).Pause(1).Begin(new Kill(), FaultTarget.Follower(1));
        script.End(kill).Grow(40).Pause(2).RollOut(RolloutAction.EnableStorageEnvelope).Grow(15);
        script.Do(new WipeSidecar { ForgetsEpochs = true }, 0, FaultTarget.SameAs(kill)).Grow(60).Pause(1).RollOut();
    }
}
