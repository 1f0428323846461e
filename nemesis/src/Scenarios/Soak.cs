using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Checker.Disks.Replicas;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Runs light load with faults for longer than elastickv's MVCC retention, to test garbage collection.
/// </summary>
internal sealed class Soak(TimeSpan length) : Scenario
{
    /// <summary>
    /// The approximate total number of operations, which sets the request rate and bounds memory and disk use.
    /// </summary>
    private const int Operations = 54_000;

    private const int FaultSeconds = 3;
    private const uint FirstFreeKey = 5;
    private static readonly TimeSpan DefaultLength = TimeSpan.FromMinutes(45);

    public Soak()
        : this(DefaultLength)
    {
    }

    public override string Name => "soak";

    public override string Summary =>
        "Runs light load with kills, pauses, partitions and rotations for 45 minutes, so that old versions are "
        + "collected. No live value or registry row may go with them, and no deleted value may come back.";

    public override ImmutableArray<string> Ids => ["D-193"];

    public override ImmutableArray<Expectation> Expects =>
        [new("Old versions are collected, and every live value is kept.", [CollectionChecker.Title])];

    /// <summary>
    /// Scales the load to the soak's length. A short soak also sets a shorter MVCC retention, which only the reference
    /// node honors.
    /// </summary>
    public override PlanSettings Settle(PlanSettings usual) => usual with
    {
        TimeLimit = length,
        Workload = "registers,queues",
        Rate = (int)Math.Clamp(Operations / length.TotalSeconds, 10, 200),
        Concurrency = 6,
        SnapshotCount = 2_000,
        ElectionTimeout = null,
        NodeEnv = length >= DefaultLength || usual.NodeEnv.ContainsKey(Variables.Retention)
            ? usual.NodeEnv
            : usual.NodeEnv.Add(
                Variables.Retention, (length.TotalMilliseconds / 2).ToString("0", CultureInfo.InvariantCulture)),
    };

    public override void Write(Script script)
    {
        var cycles = (int)Math.Max(1, length.TotalMinutes / 4);
        var rest = Math.Max(1, Math.Round(length.TotalSeconds / ((3 * cycles) + 1)) - FaultSeconds);
        script.RollOut();
        for (var (cycle, key) = (0, FirstFreeKey); cycle < cycles; cycle++)
        {
            script.Pause(rest).Do(new Kill(), FaultSeconds, script.Everyone[cycle % script.Everyone.Length]).Elect();
            script.Pause(rest).Do(new Pause(), FaultSeconds, FaultTarget.Follower(1));
            script.Pause(rest).Take(RolloutAction.RotateStorage, key++).Take(RolloutAction.RotateRaft, key++);
            script.Grow(20).Do(new PartitionLeader(), FaultSeconds, FaultTarget.Leader).Elect();
        }

        script.Rest(rest);
    }
}
