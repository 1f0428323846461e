using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Proto;

namespace Elastickv.Jepsen.Harness.Runs.Rollouts;

/// <summary>Installs the first data keys and registers every member as a writer at nonce epoch 0 (spec §5.5).</summary>
internal sealed class BootstrapCall(ICluster cluster, IClusterControl control, RolloutKeys keys) : IRolloutCall
{
    public string Action => RolloutAction.Bootstrap;

    public uint? StorageKey => keys.Storage.Id;

    public uint? RaftKey => keys.Raft.Id;

    public bool HasTakenEffect(SidecarStateReport? state) => state is { ActiveStorageId: not 0, ActiveRaftId: not 0 };

    public Task<PreparedCall> PrepareAsync(INode leader, SidecarStateReport? state, TimeSpan limit, CancellationToken cancellationToken)
    {
        var writers = cluster.Nodes.Select(node => new WriterRegistryEntry { FullNodeId = FullNodeId.Of(node.Id), LocalEpoch = 0 }).ToList();
        return Task.FromResult(new PreparedCall(
            $"storage key {keys.Storage.Id}, raft key {keys.Raft.Id}, {writers.Count} writers",
            (node, time, stop) => control.BootstrapAsync(node, keys.Storage, keys.Raft, writers, time, stop))
        { BringsKeys = true });
    }
}
