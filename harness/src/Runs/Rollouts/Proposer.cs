using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Proto;

namespace Elastickv.Jepsen.Harness.Runs.Rollouts;

/// <summary>
/// Builds the node id and epoch that identify the leader in a rollout call. An epoch below the registered one halts
/// every replica, and a higher one breaks the leader's next start (spec §5.3, H-04).
/// </summary>
internal static class Proposer
{
    public static async Task<WriterRegistryEntry> OfAsync(
        IClusterControl control, INode leader, SidecarStateReport? state, uint key, TimeSpan limit, CancellationToken cancellationToken)
    {
        var capability = await control.GetCapabilityAsync(leader, limit, cancellationToken);
        var isRegistered = state is not null && state.WriterRegistryForCaller.TryGetValue(key, out _);
        return new WriterRegistryEntry
        {
            FullNodeId = capability.FullNodeId,
            LocalEpoch = isRegistered ? state!.WriterRegistryForCaller[key] : capability.LocalEpoch,
        };
    }
}
