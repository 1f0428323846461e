using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>Runs the rollout under DynamoDB item updates and transactions.</summary>
internal sealed class DynamoItems : Scenario
{
    public override string Name => "dynamodb-items";

    public override string Summary =>
        "Runs the rollout while clients update DynamoDB items, singly and in transactions. Each update must be atomic "
        + "and applied once.";

    public override bool NeedsEncryption => false;

    public override ImmutableArray<string> Ids => ["D-35", "D-45", "D-46", "D-181"];

    public override ImmutableArray<Expectation> Expects =>
    [
        new("Item updates and transactions are atomic and take effect once.", ["dynamodb"]),
    ];

    public override PlanSettings Settle(PlanSettings usual) => usual with { Workload = "registers,dynamodb" };

    public override void Write(Script script) => script.RollOut(RolloutAction.EnableRaftEnvelope).Grow(400).RollOut();
}
