using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Proto;

namespace Elastickv.Jepsen.Harness.Runs.Rollouts;

internal static class SidecarState
{
    /// <summary>Gets a node's sidecar state, or null if it has no sidecar yet.</summary>
    public static async Task<SidecarStateReport?> OfAsync(IClusterControl control, INode leader, TimeSpan limit, CancellationToken cancellationToken)
    {
        try
        {
            return await control.GetSidecarStateAsync(leader, limit, cancellationToken);
        }
        catch (GrpcException exception) when (exception.Status == GrpcStatus.FailedPrecondition)
        {
            return null;
        }
    }

    /// <summary>Formats the active key ids for the timeline. Empty before the bootstrap.</summary>
    public static string Keys(SidecarStateReport? state) =>
        state is { ActiveStorageId: > 0 } ? $"storage key {state.ActiveStorageId}, raft key {state.ActiveRaftId}: " : "";
}
