using Elastickv.Node.Consensus;
using Elastickv.Node.Transport.Rpc;

namespace Elastickv.Node.Admin.Services;

/// <summary>Proposes encryption entries, and maps failures to the status codes of spec §7.2.</summary>
internal sealed class EntryProposer(IConsensus consensus)
{
    /// <summary>
    /// Proposes an entry and waits until it is applied locally or the proposal fails. Cannot be cancelled.
    /// </summary>
    /// <param name="kind">How the proposal passes the cutover barrier.</param>
    /// <param name="leadTerm">
    /// The term in which the entry was validated. It is not proposed in any other (H-05).
    /// </param>
    /// <returns>The entry's index.</returns>
    public Task<ulong> ProposeAsync(byte[] payload, ProposalKind kind, ulong leadTerm) => ProposeWithinAsync(payload, kind, leadTerm, CancellationToken.None);

    /// <summary>
    /// Proposes an entry and waits until it is applied, fails, or <paramref name="patience"/> is cancelled.
    /// </summary>
    public async Task<ulong> ProposeWithinAsync(byte[] payload, ProposalKind kind, ulong leadTerm, CancellationToken patience)
    {
        try
        {
            return (await consensus.ProposeAsync(payload, kind, patience, leadTerm)).Index;
        }
        catch (NotLeaderException e)
        {
            throw Refusals.FailedPrecondition($"proposal: {e.Message}{(e.MayHaveHappened ? "; it may still be applied" : "")}");
        }
        catch (Exception e) when (e is not OperationCanceledException)
        {
            throw new RpcException(RpcCode.Unavailable, $"encryption: proposal: {e.Message}");
        }
    }
}
