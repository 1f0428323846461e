using Elastickv.Jepsen.Checker.Disks.Audits;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Nemesis.Nodes;

/// <summary>Catches the coordinator of two-phase transactions between their phases.</summary>
internal static class Coordinators
{
    /// <summary>Each attempt copies the disk, which can take a second on a busy machine.</summary>
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(5);

    /// <summary>Returns the number of locks on the node's disk. The node stays paused if there is one.</summary>
    public static Task<int> PauseInCommitAsync(
        this FaultScene scene, INode node, string label, CancellationToken stop) =>
        Repeat.UntilAsync(
            token => PauseIfPreparedAsync(node, label, token), count => count > 0, Interval, Timeout, scene.Time, stop);

    private static async Task<int> PauseIfPreparedAsync(INode node, string label, CancellationToken stop)
    {
        await node.PauseAsync(stop);
        var locks = PreparedTransactions.CountLocks(await node.CaptureAsync(label, stop));
        await node.DiscardCaptureAsync(label, CancellationToken.None);
        if (locks == 0)
            await node.ResumeAsync(stop);
        return locks;
    }
}
