using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>Checks the replies of DynamoDB against a model.</summary>
internal sealed class DynamoRequests : Scenario
{
    public override string Name => "dynamodb-requests";

    public override string Summary =>
        "Runs the rollout while clients send generated DynamoDB writes, conditions, transactions and queries. "
        + "Every reply must be one that DynamoDB could give.";

    public override bool NeedsEncryption => false;

    public override ImmutableArray<string> Ids => ["D-35", "D-45", "D-46", "D-181"];

    public override ImmutableArray<Expectation> Expects =>
    [
        new("Requests are linearizable, and have the replies and effects that they have in DynamoDB.",
            ["dynamodb-model"]),
    ];

    public override PlanSettings Settle(PlanSettings usual) => usual with { Workload = "registers,dynamodb-model" };

    public override void Write(Script script) => script.RollOut(RolloutAction.EnableRaftEnvelope).Grow(800).RollOut();
}
