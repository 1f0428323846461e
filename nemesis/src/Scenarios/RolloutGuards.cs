using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Probing;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Checks that the leader refuses invalid rollout calls, and refuses cutovers while a member is absent. The member
/// passes a capability check before leaving, to catch a leader that caches the result.
/// </summary>
internal sealed class RolloutGuards : ProbeScenario
{
    public override string Name => "rollout-guards";

    public override string Summary =>
        "Sends admin calls to a leader with only some flags, then malformed calls, unsafe promotions, and both "
        + "cutovers while a voter or learner is incapable or absent. Each call must be refused for its own reason.";

    public override ImmutableArray<string> Ids => ["D-07", "D-27", "D-40", "D-41", "D-42", "D-43", "D-140", "D-157"];

    protected override string Expected => "The rollout does not advance while any member could not follow it.";

    public override void Write(Script script)
    {
        script.RollOut(RolloutAction.ConfirmCapability).Do(new PartialFlags(), 0, FaultTarget.Follower(1));
        script.Grow(10).Do(new InvalidBootstrap(), 0, FaultTarget.Follower(1)).RollOut(RolloutAction.Bootstrap);
        script.Grow(20).Do(new AbsentMember { Way = AbsentMember.Flagless }, 0, FaultTarget.Follower(1));
        script.Grow(20).Do(new AbsentMember { Way = AbsentMember.Learner }, 0, FaultTarget.Follower(2));
        script.Grow(20).Do(new AbsentMember { Way = AbsentMember.Down }, 0, FaultTarget.Follower(1));
        script.Grow(20).RollOut().Grow(20);
    }
}
