using Elastickv.Jepsen.Checker.Formats.Entries;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Proto;

namespace Elastickv.Jepsen.Workloads.Scripts;

/// <summary>Counts the leader's calls to the key service during the first and the last of many rotations.</summary>
internal static class RotationCallProbe
{
    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(20);

    /// <exception cref="GrpcException">A rotation fails.</exception>
    public static async Task<Measurement> MeasureAsync(ScriptedCluster cluster, CancellationToken stop)
    {
        var (node, service) = (cluster.Leader, cluster.Cluster.KeyService);
        var result = new Measurement(MeasurementKind.RotationCalls);
        if (service is null || service.CountCalls(node.Node.Id) == 0)
            return result with { Unsupported = "the node does not use the key service transit" };
        var state = await node.Encryption.GetSidecarStateAsync(CallTimeout, stop);
        var (id, calls) = (state.WrappedDeksById.Keys.DefaultIfEmpty().Max(), new List<long>());
        while (calls.Count <= Measurement.AddedKeys)
        {
            var sidecar = await node.ReadSidecarAsync(stop);
            var epoch = sidecar?.Keys.GetValueOrDefault(sidecar.ActiveStorage)?.LocalEpoch ?? 0;
            var proposer = new WriterRegistryEntry { FullNodeId = node.FullId, LocalEpoch = epoch };
            var key = cluster.Cluster.CreateKey(++id);
            var before = service.CountCalls(node.Node.Id);
            await new KeyChangeCall(EncryptionEntryKind.Rotation, [proposer]) { Storage = key }
                .SendAsync(node.Encryption, CallTimeout, stop);
            await cluster.ReplicateAsync(stop);
            calls.Add(service.CountCalls(node.Node.Id) - before);
        }

        return result with { Low = calls[0], High = calls[^1] };
    }
}
