using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Runs the rollout under single and multipart S3 uploads, the largest values that applications store.
/// </summary>
internal sealed class S3Objects : Scenario
{
    public override string Name => "s3-objects";

    public override string Summary =>
        "Runs the rollout while clients write S3 objects, with single and multipart uploads. Reads must return the "
        + "latest complete object.";

    public override bool NeedsEncryption => false;

    public override ImmutableArray<string> Ids => ["D-35", "D-45", "D-46", "D-182"];

    public override ImmutableArray<Expectation> Expects =>
    [
        new("Reading an object returns its latest write, with all parts in order.", ["s3"]),
    ];

    public override PlanSettings Settle(PlanSettings usual) => usual with { Workload = "registers,s3" };

    public override void Write(Script script) => script.RollOut(RolloutAction.EnableRaftEnvelope).Grow(400).RollOut();
}
