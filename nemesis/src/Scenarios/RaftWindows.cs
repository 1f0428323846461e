using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Tests a leader that has a learner but no quorum, interrupted leadership transfers, and leader removal. Writes must
/// resume after each fault, so that the next fault cannot hide a stall.
/// </summary>
internal sealed class RaftWindows : Scenario
{
    public override string Name => "raft-windows";

    public override string Summary =>
        "Leaves the leader with a learner in place of its quorum, interrupts leadership transfers, and removes the "
        + "leader from the cluster.";

    public override ImmutableArray<string> Ids => ["D-182"];

    public override ImmutableArray<Expectation> Expects =>
    [
        new("Only what a majority of the voters holds is committed.", ["progress"]),
        new("A leader that hands over serves no stale read, and resumes if that fails.", ["linearizable", "live"]),
    ];

    public override bool NeedsEncryption => false;

    /// <summary>
    /// Sets a 1.5 s election timeout. The leader lease, 300 ms shorter, then lasts long enough for a client write and a
    /// read.
    /// </summary>
    public override PlanSettings Settle(PlanSettings usual) =>
        usual with { ElectionTimeout = TimeSpan.FromSeconds(1.5) };

    public override void Write(Script script)
    {
        script.RollOut().Do(new LearnerAlone(), 0, FaultTarget.Follower(1)).Elect().Grow(30);
        foreach (var cutsSuccessor in (bool[])[false, true, false])
            script.Do(new InterruptTransfer { CutsSuccessor = cutsSuccessor }, 0, FaultTarget.Leader).Elect().Grow(30);
        script.Do(new Learner(), 0, FaultTarget.Leader).Grow(30);
    }
}
