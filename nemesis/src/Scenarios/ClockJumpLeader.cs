using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Skews the leader's clock before leadership transfers and a full restart, to check that later writes still supersede
/// earlier ones.
/// </summary>
internal sealed class ClockJumpLeader : Scenario
{
    private static readonly double[] Jumps = [5, -5, 3600, -3600];

    public override string Name => "clock-jump-leader";

    public override string Summary =>
        "Moves the leader's clock by ±5 s and ±1 h, and transfers leadership after each jump. Then restarts all "
        + "nodes with their clocks set back. Later writes must still win.";

    public override bool NeedsEncryption => false;

    public override ImmutableArray<string> Ids => ["D-57", "D-182"];

    public override ImmutableArray<Expectation> Expects =>
    [
        new(
            "A later write supersedes an earlier one, whatever the leaders' clocks say.",
            ["linearizable", "durable", "replicas"]),
    ];

    public override void Write(Script script)
    {
        script.RollOut(RolloutAction.EnableStorageEnvelope);
        foreach (var jump in Jumps)
        {
            var clock = script.Begin(new ClockJump { Seconds = jump }, FaultTarget.Leader);
            script.Grow(40).Do(new TransferLeader(), 0, FaultTarget.SameAs(clock)).Grow(40).End(clock);
        }

        var behind = script.RollOut().WaitForSnapshot().Begin(new ClockJump { Seconds = Jumps[^1] }, script.Everyone);
        script.Do(new Kill(), 0, script.Everyone).Grow(60).End(behind);
    }
}
