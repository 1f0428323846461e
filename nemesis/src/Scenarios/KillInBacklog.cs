using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Kills a follower while it catches up from the log. Snapshots are avoided, so that any skipped entry stays missing.
/// </summary>
internal sealed class KillInBacklog : Scenario
{
    public override string Name => "kill-in-backlog";

    public override string Summary =>
        "Twice kills a follower while it applies a backlog from its log, then makes it the leader. It must have "
        + "every write.";

    public override ImmutableArray<string> Ids => [];

    public override ImmutableArray<Expectation> Expects =>
    [
        new("A node that starts with unapplied entries in its log applies them all.", ["replicas", "durable"]),
    ];

    public override bool NeedsEncryption => false;

    public override PlanSettings Settle(PlanSettings usual) => usual with { SnapshotCount = 100_000 };

    public override void Write(Script script)
    {
        var first = script.RollOut().Begin(new KillCatchingUp(), FaultTarget.Follower(1));
        var second = script.Grow(300).End(first).Grow(60).Begin(new KillCatchingUp(), FaultTarget.SameAs(first));
        script.Grow(300).End(second).Grow(30).Do(new MakeLeader(), 0, FaultTarget.SameAs(first));
    }
}
