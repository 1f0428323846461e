using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>Sends misdirected, duplicate, forged and random admin calls in every rollout phase.</summary>
internal sealed class AdminAbuse : Scenario
{
    public override string Name => "admin-abuse";

    public override string Summary =>
        "In every rollout phase, sends forged admin calls and 400 random ones to the leader, each step to the "
        + "followers, and each step twice concurrently. Invalid calls must be rejected.";

    public override ImmutableArray<string> Ids => ["H-04", "H-05", "D-07", "D-27", "D-125", "D-143", "D-145", "D-146", "D-147", "D-160", "D-183", "D-185"];

    public override ImmutableArray<Expectation> Expects =>
    [
        new(
            "Invalid admin calls are rejected, repeated calls change nothing, and the cluster keeps accepting writes.",
            ["admin", "refusals", "live"]),
    ];

    public override PlanSettings Settle(PlanSettings usual) => usual.WithLightLoad();

    public override void Write(Script script)
    {
        script.RollOut(RolloutAction.ConfirmCapability);
        foreach (var action in RolloutAction.InOrder[1..])
        {
            script.Do(new AdminMisdirected { Action = action }, 0, FaultTarget.Leader).Do(new AdminTwice { Action = action }, 0, FaultTarget.Leader);
            script.RollOut(action).Do(new AdminForged(), 0, FaultTarget.Leader)
                .Do(new AdminRandom { Calls = 400, Seed = (ulong)script.Random.Next(int.MaxValue) }, 0, FaultTarget.Leader).Grow(10);
        }
    }
}
