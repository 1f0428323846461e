using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Formats.Entries;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Clusters.Keys;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Proto;

namespace Elastickv.Jepsen.Nemesis.Probing;

/// <summary>A rollout step in two forms: an admin CLI command and the equivalent gRPC call.</summary>
/// <param name="Kind">The log entry that it makes.</param>
/// <param name="Key">The key in that entry.</param>
/// <param name="Command">The subcommand and its flags.</param>
/// <param name="SendAsync">Makes the call through a port, and returns the index in the reply.</param>
internal sealed record KeyChange(
    EncryptionEntryKind Kind, uint Key, ImmutableArray<string> Command, Func<EncryptionAdmin, Task<ulong>> SendAsync)
{
    /// <summary>
    /// The data key ids that probes use. They match the rollout's ids, so the rollout recognizes a step that a probe
    /// already performed.
    /// </summary>
    private const uint FirstStorage = 1, FirstRaft = 2, NextStorage = 3, NextRaft = 4;

    /// <exception cref="TimeoutException">The rollout is at another step.</exception>
    public static async Task<KeyChange> PrepareNextAsync(Prober prober, string action, INode leader) =>
        (await prober.Scene.Rollout.PrepareAsync(null, leader, prober.Timeout, prober.Stop)).Action == action
            ? await PrepareAsync(prober, action, leader)
            : throw new TimeoutException($"{action} is not the next step");

    public static async Task<KeyChange> PrepareAsync(Prober prober, string action, INode leader)
    {
        var (cluster, timeout, stop) = (prober.Scene.Cluster, prober.Timeout, prober.Stop);
        if (action == RolloutAction.Bootstrap)
        {
            var (storage, raft) = (cluster.CreateKey(FirstStorage), cluster.CreateKey(FirstRaft));
            var writers = cluster.Nodes.Select(node => new WriterRegistryEntry { FullNodeId = FullNodeId.Of(node.Id) });
            return Create(
                new(EncryptionEntryKind.Bootstrap, [.. writers]) { Storage = storage, Raft = raft },
                storage.Id,
                ToolCommands.Bootstrap(
                    Describe(storage),
                    Describe(raft),
                    cluster.Nodes.Select(node => ToolCommands.Discover($"{node.Admin}"))));
        }

        var state = await prober.Scene.Control.GetSidecarStateAsync(leader, timeout, stop);
        var isRaft = action is RolloutAction.EnableRaftEnvelope or RolloutAction.RotateRaft;
        var active = isRaft ? state.ActiveRaftId : state.ActiveStorageId;
        var self = new WriterRegistryEntry
        {
            FullNodeId = FullNodeId.Of(leader.Id),
            LocalEpoch = state.WriterRegistryForCaller.GetValueOrDefault(active),
        };
        var enable = ToolCommands.Enable(isRaft, self.FullNodeId, $"{self.LocalEpoch}");
        var key = cluster.CreateKey(isRaft ? NextRaft : NextStorage);
        var rotation = new KeyChangeCall(EncryptionEntryKind.Rotation, [self]);
        return action switch
        {
            RolloutAction.EnableStorageEnvelope =>
                Create(new(EncryptionEntryKind.EnableStorageEnvelope, [self]), active, enable),
            RolloutAction.EnableRaftEnvelope =>
                Create(new(EncryptionEntryKind.EnableRaftEnvelope, [self]), active, enable),
            _ => Create(
                isRaft ? rotation with { Raft = key } : rotation with { Storage = key },
                key.Id,
                ToolCommands.Rotate(isRaft, Describe(key), self.FullNodeId, $"{self.LocalEpoch}")),
        };

        KeyChange Create(KeyChangeCall call, uint id, string[] command) =>
            new(call.Kind, id, [.. command], async port => (await call.SendAsync(port, timeout, stop)).Index);
    }

    private static (uint, string) Describe(DataKey key) => (key.Id, Convert.ToBase64String(key.Wrapped.Span));
}
