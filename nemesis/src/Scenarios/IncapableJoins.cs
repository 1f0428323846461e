using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Checks that the leader rejects a bootstrap while a member lacks the KEK, and later rejects new members that could
/// not use the keys safely.
/// </summary>
internal sealed class IncapableJoins : Scenario
{
    public override string Name => "incapable-joins";

    public override string Summary =>
        "Requests a bootstrap while a member has no KEK. Later, also after all cutovers and a compaction, adds members "
        + "that have no KEK, a colliding node id or an unreachable address. The leader must reject each request.";

    public override ImmutableArray<string> Ids => ["H-06", "H-08", "D-09", "D-126", "D-132", "D-186"];

    public override ImmutableArray<Expectation> Expects =>
    [
        new(
            "The leader creates no key while a member cannot apply it, and adds no member that cannot.",
            ["admin", "refusals", "live"]),
    ];

    public override PlanSettings Settle(PlanSettings usual) => usual.WithLightLoad().WithSnapshots();

    public override void Write(Script script)
    {
        script.RollOut(RolloutAction.ConfirmCapability).Do(new IncapableMember(), 0, FaultTarget.Follower(1));
        script.RollOut(RolloutAction.EnableStorageEnvelope).Do(new IncapableNewcomer(), 0, FaultTarget.Follower(1));
        script.RollOut().Grow(150);
        foreach (var way in IncapableNewcomer.Ways)
            script.Do(new IncapableNewcomer { Way = way }, 0, FaultTarget.Follower(1));
    }
}
