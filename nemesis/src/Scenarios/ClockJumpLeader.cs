using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>A leader whose clock is ahead gives values times that the next leader comes to much later; one whose clock is behind gives them times that are over.</summary>
public sealed class ClockJumpLeader : Scenario
{
    private static readonly double[] Jumps = [5, -5, 3600, -3600];

    public override string Name => "clock-jump-leader";

    public override string Summary => "The leader's clock jumps by ±5 s and ±1 h, and each time another leader is elected.";

    public override bool NeedsEncryption => false;

    public override ImmutableArray<string> Ids => ["D-13", "D-57", "D-182"];

    public override ImmutableArray<Expectation> Expects => [new("Whatever a leader's clock says, a newer value stays newer.", ["linearizable", "durable", "replicas"])];

    public override void Write(Script script)
    {
        script.RollOut(RolloutAction.EnableStorageEnvelope);
        foreach (var jump in Jumps)
        {
            var clock = script.Begin(new ClockJump { Seconds = jump }, FaultTarget.Leader);
            script.Grow(40).Do(new TransferLeader(), 0, FaultTarget.SameAs(clock)).Grow(40).End(clock);
        }

        script.RollOut();
    }
}
