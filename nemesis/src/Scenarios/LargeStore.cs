using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Writes about 300 MB, enough to fill WAL segments and memtables and trigger table compaction, then restarts the node.
/// </summary>
internal sealed class LargeStore : Scenario
{
    public const string Title = "large-store";

    private const int Writes = 3_000, ValueSize = 100_000;

    public override string Name => Title;

    public override string Summary =>
        "Writes about 300 MB to one node after the rollout, waits for a snapshot, and kills and restarts the node.";

    public override bool NeedsEncryption => false;

    public override ImmutableArray<string> Ids => [];

    /// <summary>
    /// Configures large values. Uses a single node to save space, since the log, snapshot and disk capture each
    /// duplicate the data.
    /// </summary>
    public override PlanSettings Settle(PlanSettings usual) => usual with
    {
        Nodes = 1,
        Groups = null,
        Workload = "cold-values",
        ValueSize = ValueSize,
        Rate = 120,
        Concurrency = 4,
        SnapshotCount = Writes,
        Captures = 0,
        ElectionTimeout = null,
        TimeLimit = TimeSpan.FromMinutes(4),
    };

    public override void Write(Script script) =>
        script.RollOut().WaitForSnapshot().Grow(50).Do(new Kill(), 0, FaultTarget.Leader).Elect().Grow(50);
}
