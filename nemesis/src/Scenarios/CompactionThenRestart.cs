using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Restarts each node after the rollout's entries have been compacted away, which must not be mistaken for data loss.
/// </summary>
internal sealed class CompactionThenRestart : Scenario
{
    public override string Name => "compaction-then-restart";

    public override string Summary =>
        "Completes the rollout, writes until the log is compacted past it, then kills and restarts each node. Every "
        + "node must start.";

    public override bool NeedsEncryption => false;

    public override ImmutableArray<string> Ids => ["D-61", "D-85", "D-93"];

    public override ImmutableArray<Expectation> Expects =>
    [
        new("A node starts even though the rollout's entries have been compacted out of its log.", ["refusals"]),
    ];

    public override PlanSettings Settle(PlanSettings usual) => usual with { SnapshotCount = 32, CatchUpEntries = 16 };

    public override void Write(Script script)
    {
        script.RollOut().Grow(200).WaitForSnapshot();
        foreach (var node in script.Everyone)
            script.Do(new Kill(), 0, node).Grow(100);
    }
}
