using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Workloads.Redis;

namespace Elastickv.Jepsen.Workloads.Scripts;

/// <summary>Brings about the snapshots of a life with ordinary writes, and keeps them from coming by chance.</summary>
internal sealed class Compactions(StepContext step)
{
    /// <summary>The log entries between automatic snapshots, more than most lives write.</summary>
    public const int SnapshotCount = 150;

    /// <summary>More entries than a step and the nodes' timers add while a follower is behind.</summary>
    private const int Headroom = 60;

    /// <summary>Writes until a snapshot is due, which compacts the default group's log.</summary>
    public async Task SnapshotAsync()
    {
        var before = (await step.Leader.Raft.StatusAsync(step.Timeout, step.Stop)).LastLogIndex;
        await FillAsync(group: 1, SnapshotCount);
        foreach (var node in step.Nodes.Where(node => node.IsRunning))
            await step.WaitAsync(async () => await HasSnapshotAsync(node) ? null : $"{node.Id} takes no snapshot");

        async Task<bool> HasSnapshotAsync(ScriptedNode node) =>
            await DataFile.FindSnapshotIndexAsync(node.Node, step.Stop) > before;
    }

    /// <summary>Writes until the leader has compacted the log of a group, counted from 1.</summary>
    public async Task CompactAsync(int group)
    {
        if (await step.Leader.FindStatusAsync(group - 1, step.Timeout, step.Stop) is not { } before)
            return;
        await FillAsync(group, SnapshotCount);
        await step.WaitAsync(async () =>
            (await step.Leader.FindStatusAsync(group - 1, step.Timeout, step.Stop))?.LastSnapshotIndex
                > before.LastLogIndex ? null : $"{step.Leader.Id} takes no snapshot");
    }

    /// <summary>Gets past each snapshot that is almost due, so that a follower can catch up from the log.</summary>
    public async Task PostponeAsync()
    {
        for (var group = 1; group <= step.Cluster.Groups; group++)
        {
            var all = await Task.WhenAll(
                step.Nodes.Select(node => node.FindStatusAsync(group - 1, step.Timeout, step.Stop)));
            var left = all.Min(status => SnapshotCount - (int?)(status?.LastLogIndex - status?.LastSnapshotIndex));
            if (left is not (> -SnapshotCount and < Headroom))
                continue;
            await FillAsync(group, Math.Max(left.Value, 0) + (Headroom / 6));
            await step.SettleAsync(awaitsRegistration: false);
        }
    }

    private async Task FillAsync(int group, int count)
    {
        // elastickv takes SET only in the default group.
        if (group == 1)
        {
            var filler = RespCommand.Of("SET", ShardLayout.ProbeKey(1), "1");
            await step.Leader.SendAsync([.. Enumerable.Repeat(filler, count)], 3 * step.Timeout, step.Stop);
            return;
        }

        var (client, written) = (new LifeClient(step), 0);
        while (written < count && await client.ProbeAsync(step.Leader, group))
            written++;
    }
}
