using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>Adds a learner mid-rollout, to check that it applies every step and registers as a writer.</summary>
internal sealed class LearnerJoinsLate : Scenario
{
    public override string Name => "learner-joins-late";

    public override string Summary =>
        "Adds a learner after the storage cutover and a compaction, finishes the rollout and promotes it. It must "
        + "apply every step and register as a writer.";

    public override bool NeedsEncryption => false;

    public override ImmutableArray<string> Ids => ["D-61", "D-121", "D-127"];

    public override ImmutableArray<Expectation> Expects =>
    [
        new(
            "A learner applies every rollout step, is registered as a writer, and can be promoted.",
            ["live", "replicas", "sidecars", "writer-registry", "refusals"]),
    ];

    public override PlanSettings Settle(PlanSettings usual) => usual.WithSnapshots();

    public override void Write(Script script)
    {
        script.RollOut(RolloutAction.EnableStorageEnvelope).Grow(150);
        var learner = script.Begin(new Learner(), FaultTarget.Follower(1));
        script.RollOut().Grow(150).End(learner);
    }
}
