using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Rotates the Raft key and makes a node leader while it is still retrying its registration under the old key.
/// </summary>
internal sealed class RotationOvertakesRegistration : Scenario
{
    public override string Name => "rotation-overtakes-registration";

    public override string Summary =>
        "Restarts a partitioned follower, rotates the raft key while it tries to register, then heals it and makes it "
        + "the leader. Writes must go on.";

    public override ImmutableArray<string> Ids => ["D-120"];

    public override ImmutableArray<Expectation> Expects =>
    [
        new("A new leader registers under the active raft key and accepts writes.", ["live", "availability"]),
    ];

    /// <summary>Disables snapshots, so that the node learns of the rotation from the log.</summary>
    public override PlanSettings Settle(PlanSettings usual) => usual with { SnapshotCount = 1_000_000 };

    public override void Write(Script script)
    {
        // By then a backoff that doubles from 0.1 s has just begun its first pause of 5 s.
        const double BackoffSeconds = 6.5;

        // Enough writes that an outage leaves most of the workload tested.
        script.RollOut(RolloutAction.EnableRaftEnvelope).Grow(800);
        var cut = script.Begin(new PartitionHalves(), FaultTarget.Follower(1));
        script.Do(new Kill(), 0, FaultTarget.SameAs(cut)).Pause(BackoffSeconds).RollOut().End(cut);
        script.Do(new MakeLeader(), 0, FaultTarget.SameAs(cut)).Rest(12);
    }
}
