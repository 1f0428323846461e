using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>Checks the replies of S3 against a model.</summary>
internal sealed class S3Requests : Scenario
{
    public override string Name => "s3-requests";

    public override string Summary =>
        "Runs the rollout while clients send generated S3 writes, copies, range reads and listings. "
        + "Every reply must be one that S3 could give.";

    public override bool NeedsEncryption => false;

    public override ImmutableArray<string> Ids => ["D-35", "D-45", "D-46", "D-182"];

    public override ImmutableArray<Expectation> Expects =>
    [
        new("Requests are linearizable, and have the replies and effects that they have in S3.", ["s3-model"]),
    ];

    public override PlanSettings Settle(PlanSettings usual) => usual with { Workload = "registers,s3-model" };

    public override void Write(Script script) => script.RollOut(RolloutAction.EnableRaftEnvelope).Grow(200).RollOut();
}
