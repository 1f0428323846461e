using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Runs the rollout under multi-row requests and secondary indexes, whose rows are derived from values.
/// </summary>
internal sealed class BulkOperations : Scenario
{
    public override string Name => "bulk-operations";

    public override string Summary =>
        "Runs the rollout while clients use DynamoDB indexes, batches and scans, and purge SQS queues.";

    public override bool NeedsEncryption => false;

    public override ImmutableArray<string> Ids => ["D-35"];

    public override ImmutableArray<Expectation> Expects =>
    [
        new("Requests have the replies and effects that they have in AWS.", ["dynamodb-tables", "sqs-model"]),
        new("An attribute is encrypted even if it is the key of an index.", ["canary-scan"]),
    ];

    public override PlanSettings Settle(PlanSettings usual) =>
        usual with { Workload = "registers,dynamodb-tables,sqs-model" };

    public override void Write(Script script) => script.RollOut(RolloutAction.EnableRaftEnvelope).Grow(800).RollOut();
}
