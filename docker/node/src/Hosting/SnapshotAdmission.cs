using Elastickv.Node.Admin.Client;
using Elastickv.Node.StateMachine.Rollout;
using Elastickv.Node.Transport.Rpc;

namespace Elastickv.Node.Hosting;

/// <summary>
/// Delays a snapshot install until this process's epochs are registered. The snapshot replaces all locally sealed
/// values, so after a later sidecar loss only the registry could prevent nonce reuse (spec §5.5, D-94).
/// </summary>
internal sealed class SnapshotAdmission(NodeCipher cipher, RpcClient rpc)
{
    /// <summary>
    /// The number of snapshots rejected before one is accepted anyway, so failed registration cannot exclude a node
    /// forever.
    /// </summary>
    public const int MaxRejections = 3;

    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(2);
    private int _rejections;

    /// <summary>Sends this node's missing registrations to the snapshot's sender.</summary>
    /// <returns>Whether the snapshot may be installed; if not, the leader resends it.</returns>
    public async Task<bool> AdmitAsync(string leader, CancellationToken cancellationToken)
    {
        try
        {
            var admin = new EncryptionAdminClient(rpc, leader, Limit);
            foreach (var registration in cipher.MissingRegistrations())
                await admin.RegisterWriterAsync(registration.DekId, registration.FullNodeId, registration.LocalEpoch, cancellationToken);
        }
        catch (RpcException)
        {
            return Interlocked.Increment(ref _rejections) > MaxRejections;
        }

        Volatile.Write(ref _rejections, 0);
        return true;
    }
}
