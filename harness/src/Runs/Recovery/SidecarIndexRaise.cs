using System.Collections.Concurrent;
using Elastickv.Jepsen.Checker.Formats.Sidecars;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Keys;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Runs.Workarounds;

namespace Elastickv.Jepsen.Harness.Runs.Recovery;

/// <summary>
/// <see cref="Workaround.RaiseSidecarIndex"/>. It needs no leader, so it also works while all nodes are down.
/// </summary>
internal sealed class SidecarIndexRaise(IReadOnlyList<SupervisedNode> nodes, RepairEvidence evidence, WorkaroundLog log)
{
    /// <summary>
    /// For each state of the keys, the lowest index that a sidecar had in it: that of the key change.
    /// </summary>
    private readonly ConcurrentDictionary<KeyState, ulong> _changes = new();

    public async Task ApplyAsync(SupervisedNode node, CancellationToken cancellationToken)
    {
        if (log.Find(Workaround.RaiseSidecarIndex) is not { } used
            || !node.HasOwnFiles
            || node.Node.State != NodeState.Stopped
            || await node.Node.ReadSidecarAsync(cancellationToken) is not { } content
            || SidecarContent.Parse(content) is not { } own)
        {
            return;
        }

        var snapshot = await DataFile.FindSnapshotIndexAsync(node.Node, cancellationToken);
        if (snapshot <= own.RaftAppliedIndex)
            return;
        evidence.KeepSidecar(node, content, snapshot);

        // The index is all that keeps a node from starting after it has skipped a key change by snapshot.
        if (await HasMissedChangeAsync(own, snapshot, cancellationToken))
        {
            log.Record(used with { Failure = "its sidecar lacks a key change that its snapshot covers" }, node.Node.Id);
            return;
        }

        await node.Node.WriteSidecarAsync(SidecarRebuild.WithIndex(content, snapshot), CancellationToken.None);
        log.Record(used with { SidecarIndex = snapshot }, node.Node.Id);
    }

    private async Task<bool> HasMissedChangeAsync(Sidecar own, ulong snapshot, CancellationToken cancellationToken)
    {
        foreach (var node in nodes)
        {
            if (SidecarContent.Parse(await node.Node.ReadSidecarAsync(cancellationToken)) is { } seen
                && node.HasOwnFiles)
            {
                _changes.AddOrUpdate(
                    KeyState.Of(seen), (_, index) => index, (_, known, index) => Math.Min(known, index),
                    seen.RaftAppliedIndex);
            }
        }

        return _changes.Any(change =>
            change.Key != KeyState.Of(own) && change.Value > own.RaftAppliedIndex && change.Value <= snapshot);
    }
}
