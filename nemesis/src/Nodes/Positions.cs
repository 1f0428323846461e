using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Nemesis.Nodes;

/// <summary>Polls nodes' Raft log positions, for faults that need precise timing.</summary>
internal static class Positions
{
    private static readonly TimeSpan AskTimeout = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(10);

    public static Task<LogPosition?> ReadPositionAsync(this FaultScene scene, INode node, CancellationToken stop) =>
        scene.Control.FindPositionAsync(node, AskTimeout, stop);

    /// <summary>Waits until a node's log position meets a condition. Returns false on timeout.</summary>
    public static Task<bool> WaitForPositionAsync(
        this FaultScene scene, INode node, Func<LogPosition, bool> holds, double seconds, CancellationToken stop) =>
        Repeat.UntilAsync(
            async token => await scene.ReadPositionAsync(node, token) is { } position && holds(position),
            PollInterval, scene.Profile.ScaleTimeout(TimeSpan.FromSeconds(seconds)), scene.Time, stop);
}
