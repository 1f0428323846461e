using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Slows a snapshot transfer until the snapshot is outdated. No election follows, since a new leader would reset the
/// follower's progress and mask a stall.
/// </summary>
internal sealed class SnapshotOvertaken : Scenario
{
    public override string Name => "snapshot-overtaken";

    public override string Summary =>
        "Sends a follower a snapshot over a link so slow that the leader takes the next one meanwhile. The follower "
        + "must catch up.";

    public override ImmutableArray<string> Ids => [];

    public override ImmutableArray<Expectation> Expects =>
    [
        new("A follower whose snapshot is outdated when it arrives gets another.", ["progress"]),
    ];

    public override bool NeedsEncryption => false;

    public override PlanSettings Settle(PlanSettings usual) => usual with { SnapshotCount = 32, CatchUpEntries = 1 };

    public override void Write(Script script)
    {
        var cut = script.RollOut().Grow(500).Begin(new OvertakeSnapshot(), FaultTarget.Follower(1));
        script.Grow(150).End(cut).Grow(60);
    }
}
