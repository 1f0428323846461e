using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Leaves a torn record at the end of a follower's and then the leader's WAL, as a crash between sector writes does.
/// </summary>
internal sealed class TornLog : Scenario
{
    public override string Name => "torn-log";

    public override string Summary =>
        "After the rollout, leaves a partly written record in the WAL of a follower and then of the leader. Each must "
        + "discard it and start.";

    public override bool NeedsEncryption => false;

    public override ImmutableArray<string> Ids => ["D-81"];

    public override ImmutableArray<Expectation> Expects =>
    [
        new(
            "A node discards a torn WAL record, starts, and holds the same data as its peers.",
            ["refusals", "replicas"]),
    ];

    public override void Write(Script script)
    {
        script.RollOut().Grow(20);
        script.Do(new TornWrite(), 0, FaultTarget.Follower(1)).Grow(40);
        script.Do(new TornWrite(), 0, FaultTarget.Leader).Grow(40);
    }
}
