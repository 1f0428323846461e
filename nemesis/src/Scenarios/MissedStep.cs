using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>Script helpers that make a follower skip a rollout step's entry by installing a snapshot.</summary>
internal static class MissedStep
{
    /// <summary>
    /// The follower's link delay: long enough to partition it before the entry arrives, but below the election timeout.
    /// </summary>
    private static readonly TimeSpan Delay = TimeSpan.FromSeconds(0.2);

    /// <summary>The number of entries to wait for, more than a log retains under <see cref="WithSnapshots"/>.</summary>
    private const int EntriesUntilCompacted = 250;

    /// <summary>
    /// Makes a follower miss a rollout step: delays its link, performs the step, and partitions it before the entry
    /// arrives. Partitioning first would fail the step's check of all members.
    /// </summary>
    public static Script Miss(this Script script, string action)
    {
        var late = script.Begin(new SlowLink { Delay = Delay }, FaultTarget.Follower(1));
        _ = RolloutAction.InOrder.Contains(action) ? script.RollOut(action) : script.Take(action);
        var cut = script.Begin(new SnapshotLag(), FaultTarget.SameAs(late));

        // A snapshot replaces the rows that show which storage key the follower used after missing its rotation. One
        // can follow the kill, and if a known issue rules out that kill, one follows the next partition.
        if (action is RolloutAction.RotateRaft)
            script.Capture(cut, "before-snapshot");
        var kill = script.Grow(EntriesUntilCompacted).End(cut).End(late).Grow(60).Begin(new Kill(), FaultTarget.SameAs(late));
        if (action is RolloutAction.RotateStorage)
            script.Capture(kill, $"missed-{action}");
        return script.End(kill);
    }

    /// <summary>Configures frequent snapshots and a short retained log.</summary>
    public static Harness.Plans.PlanSettings WithSnapshots(this Harness.Plans.PlanSettings usual) => usual with { SnapshotCount = 64, CatchUpEntries = 16 };
}
