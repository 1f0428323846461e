using Elastickv.Node.Admin.Client;
using Elastickv.Node.Configuration;
using Elastickv.Node.StateMachine.Writers;
using Elastickv.Node.Transport.Rpc;
using Elastickv.Proto;

namespace Elastickv.Node.Admin.Upstream;

/// <summary>
/// Asks a node before it is added or promoted, as the real elastickv does: even before the bootstrap, and before it
/// checks that it leads.
/// </summary>
internal sealed class MemberProbe(RpcClient rpc, IEncryptionState state, TimeProvider time)
{
    /// <summary>How long Go's gRPC tries to connect to a silent address.</summary>
    private static readonly TimeSpan ConnectTimeout = TimeSpan.FromSeconds(20);

    /// <exception cref="RpcException">The node does not answer, is another one, or cannot encrypt.</exception>
    public async Task RequireNewcomerAsync(GroupMember newcomer, CancellationToken cancellationToken)
    {
        var report = await AskAsync(newcomer.Address, cancellationToken);
        if (state.Kek is null || !state.HasSidecarPath)
            return;
        var member = $"encryption: refuse member before V2 capability confirmation: member {newcomer.Address}";
        var reported = report.EncryptionCapable ? report.FullNodeId : 0;
        var wanted = NodeIdentity.Of(newcomer.Id).FullId;
        if (reported != wanted)
        {
            throw new RpcException(
                RpcCode.FailedPrecondition,
                $"{member} reported full_node_id={reported}, want {wanted}: "
                + "member capability node id does not match requested raft id");
        }
    }

    /// <exception cref="RpcException">The node does not answer.</exception>
    public async Task<CapabilityReport> AskAsync(string address, CancellationToken cancellationToken)
    {
        var start = time.GetTimestamp();
        try
        {
            return await new CapabilityProbe(rpc, ConnectTimeout).ProbeAsync(address, cancellationToken);
        }
        catch (RpcException e)
        {
            // This node's client gives up on a silent address after seconds, and on a closed one at once.
            var waited = time.GetElapsedTime(start);
            var isRefused = e.Message.EndsWith("Connection refused", StringComparison.Ordinal);
            var isSilent = !isRefused && waited >= RpcClient.PingAfter;
            if (isSilent && waited < ConnectTimeout)
                await Task.Delay(ConnectTimeout - waited, time, cancellationToken);
            var reason = isRefused
                ? $"transport: Error while dialing: dial tcp {address}: connect: connection refused"
                : $"error reading server preface: {(isSilent ? "i/o timeout" : "connection reset by peer")}";
            throw new RpcException(
                RpcCode.FailedPrecondition,
                $"probe transaction attempt capability peer {address}: rpc error: code = Unavailable desc = "
                + $"connection error: desc = \"{reason}\"");
        }
    }
}
