using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Runs the rollout while clients send, receive and delete SQS messages, each of which is a separate write.
/// </summary>
internal sealed class SqsMessages : Scenario
{
    public override string Name => "sqs-messages";

    public override string Summary =>
        "Runs the rollout while clients send, receive and delete SQS messages. No message may be lost, duplicated or "
        + "reordered.";

    public override bool NeedsEncryption => false;

    public override ImmutableArray<string> Ids => ["D-35", "D-45", "D-46", "D-182"];

    public override ImmutableArray<Expectation> Expects =>
    [
        new("Every message is delivered once and in order.", ["sqs"]),
    ];

    public override PlanSettings Settle(PlanSettings usual) => usual with { Workload = "registers,sqs" };

    public override void Write(Script script) => script.RollOut(RolloutAction.EnableRaftEnvelope).Grow(400).RollOut();
}
