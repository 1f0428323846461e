using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Probing;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>Forces an election that needs the vote of a learner that has missed its own promotion.</summary>
internal sealed class PromotionMissed : ProbeScenario
{
    public override string Name => "promotion-missed";

    public override string Summary =>
        "Promotes a learner that does not hear of it, and cuts off the leader. Then restarts a voter beside a "
        + "learner, and takes the rollout.";

    public override ImmutableArray<string> Ids => ["D-127"];

    protected override string Expected => "A member votes even if it has missed its promotion, and forgets no learner.";

    public override PlanSettings Settle(PlanSettings usual) => usual.WithLightLoad().WithSnapshots();

    public override void Write(Script script)
    {
        script.Do(new MissPromotion(), 0, FaultTarget.Follower(1)).Grow(20);
        script.Do(new RestartWithLearner(), 0, FaultTarget.Follower(1)).Grow(20).RollOut().Grow(20);
    }
}
