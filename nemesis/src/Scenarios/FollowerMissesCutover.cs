using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>Makes a follower skip the Raft cutover entry by installing a snapshot, which holds no keys.</summary>
internal sealed class FollowerMissesCutover : Scenario
{
    public override string Name => "follower-misses-cutover";

    public override string Summary =>
        "Partitions a follower before it receives the Raft cutover, and heals it once the log is compacted past that "
        + "entry. It must learn of the cutover along with the snapshot.";

    public override ImmutableArray<string> Ids => ["H-03", "D-61", "D-67", "D-91", "D-93"];

    public override ImmutableArray<Expectation> Expects =>
    [
        new(
            "A node that skips a rollout step by installing a snapshot also gets that step's key state and keeps "
            + "running.",
            ["refusals", "live", "replicas", "sidecars"]),
    ];

    public override PlanSettings Settle(PlanSettings usual) => usual.WithSnapshots();

    public override void Write(Script script) => script.RollOut(RolloutAction.RotateStorage).Miss(RolloutAction.EnableRaftEnvelope);
}
