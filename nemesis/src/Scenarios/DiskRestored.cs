using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Rolls a node's whole disk back to an earlier phase. Its files stay consistent with each other, so only its peers can
/// detect this.
/// </summary>
internal sealed class DiskRestored : Scenario
{
    public override string Name => "disk-restored";

    public override string Summary =>
        "Rolls a node's whole disk back to before the Raft cutover, like a restored VM snapshot, and again after it "
        + "has been leader. No write may be lost and no nonce reused.";

    public override bool NeedsEncryption => false;

    public override ImmutableArray<string> Ids => ["D-04", "D-122"];

    public override ImmutableArray<Expectation> Expects =>
    [
        new(
            "A node whose disk was rolled back refuses to run or causes no lost write, and no nonce is reused.",
            ["durable", "linearizable", "nonces"]),
    ];

    public override PlanSettings Settle(PlanSettings usual) => usual.WithLightLoad();

    public override void Write(Script script)
    {
        script.RollOut(RolloutAction.RotateStorage).Grow(50);
        var rollback = script.Begin(new DiskRollback(), FaultTarget.Follower(1));
        script.RollOut().Grow(100).End(rollback).Grow(50);
        script.Do(new DiskRollback { Leads = true }, 1, FaultTarget.Follower(1)).Grow(50);
    }
}
