using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Tests forwarded RawKV writes, which take a different path from Redis commands, under partitions and a kill.
/// </summary>
internal sealed class RawKvForwarding : Scenario
{
    public override string Name => "raw-kv-forwarding";

    public override string Summary =>
        "Sends gRPC RawKV requests through followers during the rollout. It cuts off a follower and then the leader, "
        + "and kills the next leader.";

    public override ImmutableArray<string> Ids => ["D-49", "D-182"];

    public override ImmutableArray<Expectation> Expects =>
    [
        new("A RawKV write is acknowledged only if it was committed.", ["raw-kv"]),
        new("It is encrypted like any other write.", ["canary-scan", "envelopes"]),
    ];

    public override PlanSettings Settle(PlanSettings usual) =>
        usual with { Workload = "raw-kv" };

    public override void Write(Script script)
    {
        script.RollOut(RolloutAction.RotateStorage).Do(new PartitionHalves(), 1.5, FaultTarget.Follower(1));
        script.RollOut().Grow(60).Do(new PartitionLeader(), 1.5, FaultTarget.Leader).Elect().Grow(60);

        // Across a partition a forwarded write hangs, and its client may give up before the follower does.
        script.Do(new Kill(), 1.5, FaultTarget.Leader).Elect().Grow(30);
    }
}
