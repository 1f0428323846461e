using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Runs the storage rollout on several Raft groups, which share keys and nonce counters although only the default group
/// logs the cutover.
/// </summary>
internal sealed class ShardedRollout : Scenario
{
    public override string Name => "sharded-rollout";

    public override string Summary =>
        "Rolls out the storage envelope on three Raft groups, with a follower that misses a rotation, and a restart.";

    public override ImmutableArray<string> Ids => [];

    public override ImmutableArray<Expectation> Expects =>
    [
        new(
            "Every group encrypts after the cutover, and no two groups share a nonce.",
            ["canary-scan", "envelopes", "nonces"]),
    ];

    public override PlanSettings Settle(PlanSettings usual) =>
        usual with { Groups = usual.Groups ?? 3, Workload = "registers,bank", SnapshotCount = 300, CatchUpEntries = 20 };

    public override void Write(Script script)
    {
        script.RollOut(RolloutAction.EnableStorageEnvelope).Grow(40);
        var away = script.Begin(new Kill(), FaultTarget.Follower(1));
        script.RollOut(RolloutAction.RotateStorage).Grow(150).End(away).Grow(40);
        script.Do(new Kill(), 1, FaultTarget.LeaderOf(2)).Elect().Grow(40);
    }
}
