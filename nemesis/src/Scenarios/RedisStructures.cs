using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Runs the rollout under one workload per Redis data structure, since each has its own row layout and length counter.
/// </summary>
internal sealed class RedisStructures : Scenario
{
    public override string Name => "redis-structures";

    public override string Summary =>
        "Runs the rollout while clients use Redis hashes, queues, counters, sets, sorted sets, streams and scans. No "
        + "acknowledged update may be lost.";

    public override bool NeedsEncryption => false;

    public override ImmutableArray<string> Ids => ["D-35", "D-46", "D-182"];

    public override ImmutableArray<Expectation> Expects =>
    [
        new(
            "Hashes, queues, counters, sets, sorted sets and streams keep every acknowledged update, and scans miss no "
            + "key.",
            ["hashes", "queues", "counters", "sets", "sorted-sets", "streams", "scans"]),
    ];

    public override PlanSettings Settle(PlanSettings usual) => usual with { Workload = "registers,hashes,queues,counters,sets,sorted-sets,streams,scans" };

    public override void Write(Script script) => script.RollOut(RolloutAction.EnableRaftEnvelope).Grow(1000).RollOut();
}
