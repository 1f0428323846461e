using Elastickv.Node.Consensus;
using Elastickv.Node.Transport.Rpc;

namespace Elastickv.Node.Admin.Services;

internal static class Leadership
{
    /// <summary>Confirms with a quorum that this node leads, and waits until it has applied what was committed before.</summary>
    /// <returns>The term, read before the quorum check. While it remains current, no other node has led.</returns>
    /// <exception cref="RpcException">FailedPrecondition: it does not lead.</exception>
    public static async Task<ulong> RequireAsync(IConsensus consensus, CancellationToken cancellationToken)
    {
        ulong term = consensus.Status.Term;
        try
        {
            await consensus.ReadFenceAsync(cancellationToken);
            return term;
        }
        catch (NotLeaderException)
        {
            throw Refusals.NotLeader(consensus.Status);
        }
    }
}
