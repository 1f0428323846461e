using Elastickv.Jepsen.Checker.Disks.Audits;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Nemesis.Nodes;

/// <summary>Pauses a two-phase commit coordinator between prepare and commit.</summary>
internal static class Coordinators
{
    /// <summary>
    /// How long to keep trying to catch a prepared transaction. Each attempt copies the disk, which can take a second.
    /// </summary>
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(5);

    /// <summary>
    /// Pauses and resumes a node until its disk shows a lock, then leaves it paused. Returns the number of locks, or 0
    /// on timeout.
    /// </summary>
    public static Task<int> PauseInCommitAsync(
        this FaultScene scene, INode node, string label, CancellationToken stop) =>
        Repeat.UntilAsync(
            token => PauseIfPreparedAsync(node, label, token), count => count > 0, Interval, Timeout, scene.Time, stop);

    private static async Task<int> PauseIfPreparedAsync(INode node, string label, CancellationToken stop)
    {
        await node.PauseAsync(stop);
        var locks = PreparedTransactions.CountLocks(RenamedFiles.Recognize(await node.CaptureAsync(label, stop)));
        await node.DiscardCaptureAsync(label, CancellationToken.None);
        if (locks == 0)
            await node.ResumeAsync(stop);
        return locks;
    }
}
