using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>The workloads and the partition of elastickv's own five-node Jepsen job.</summary>
internal sealed class RingPartition : Scenario
{
    public override string Name => "ring-partition";

    public override string Summary =>
        "Partitions five nodes into a ring while clients use long lists, conditional DynamoDB transactions and "
        + "partitioned SQS queues.";

    public override bool NeedsEncryption => false;

    public override ImmutableArray<string> Ids => ["D-35", "D-182", "D-184"];

    public override ImmutableArray<Expectation> Expects =>
    [
        new("A node that reaches a majority but not the leader serves no stale read.", ["linearizable"]),
        new("Transactions are strictly serializable.", ["long-lists", "dynamodb-conditional"]),
        new("Every message is delivered once and in the order of its group.", ["sqs-partitioned"]),
    ];

    public override PlanSettings Settle(PlanSettings usual) => usual with
    {
        Nodes = 5,
        Concurrency = 15,
        Workload = "registers,long-lists,dynamodb-conditional,sqs-partitioned",
    };

    public override void Write(Script script) => script.RollOut(RolloutAction.EnableRaftEnvelope).Grow(200)
        .Do(new PartitionRing(), 5, script.Everyone).Elect().Grow(200).RollOut();
}
