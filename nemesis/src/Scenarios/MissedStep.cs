using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>A step of the rollout that one follower learns of from a snapshot only.</summary>
internal static class MissedStep
{
    /// <summary>Long enough for the cut to overtake the step's entry, and shorter than an election timeout, which a follower that hears late must not run into.</summary>
    private static readonly TimeSpan Delay = TimeSpan.FromSeconds(0.2);

    /// <summary>More than a node with the settings of <see cref="WithSnapshots"/> keeps in its log.</summary>
    private const int Compacted = 250;

    /// <summary>
    /// Takes the step while a follower hears everything late, and cuts it off before it hears of the step. Cut off beforehand, it could not answer that it is capable, and there would be
    /// no step. What waits on its connections is lost before they are whole again: it would hold the step.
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
        var kill = script.Grow(Compacted).End(cut).End(late).Grow(60).Begin(new Kill(), FaultTarget.SameAs(late));
        if (action is RolloutAction.RotateStorage)
            script.Capture(kill, $"missed-{action}");
        return script.End(kill);
    }

    /// <summary>Nodes that compact their logs soon.</summary>
    public static Harness.Plans.PlanSettings WithSnapshots(this Harness.Plans.PlanSettings usual) => usual with { SnapshotCount = 64, CatchUpEntries = 16 };
}
