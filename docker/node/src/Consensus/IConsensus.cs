namespace Elastickv.Node.Consensus;

/// <summary>The Raft group as its front ends (Redis, EncryptionAdmin, RaftAdmin) see it. Safe to call from any thread.</summary>
public interface IConsensus
{
    /// <summary>A recent view of the group; cheap.</summary>
    GroupStatus Status { get; }

    /// <summary>
    /// Whether this node holds the leader lease. If so, a read that arrived earlier is linearizable without a fence
    /// (spec §13.2).
    /// </summary>
    bool HoldsLease { get; }

    /// <summary>
    /// Proposes one state machine payload (spec §6, first byte is the opcode) and waits until this node has applied it.
    /// Sealing in the raft envelope and the proposal framing happen below this call.
    /// </summary>
    /// <param name="leadTerm">
    /// The only term in which to propose, because the caller validated its state then; null for any.
    /// </param>
    /// <exception cref="NotLeaderException">This node does not lead, or lost the lead: if <c>MayHaveHappened</c> the entry may still be applied.</exception>
    /// <exception cref="CutoverInProgressException">The quiescence barrier is shut (spec §3.5); nothing was proposed.</exception>
    /// <exception cref="OperationCanceledException">The caller gave up; the entry may still be applied.</exception>
    Task<Applied> ProposeAsync(ReadOnlyMemory<byte> payload, ProposalKind kind, CancellationToken cancellationToken, ulong? leadTerm = null);

    /// <summary>
    /// Waits until this node has confirmed with a quorum that it leads and has applied everything committed before the call
    /// (ReadIndex). A local read after it is linearizable.
    /// </summary>
    /// <exception cref="NotLeaderException">This node does not lead.</exception>
    Task<ulong> ReadFenceAsync(CancellationToken cancellationToken);

    /// <summary>
    /// Transfers leadership to <paramref name="target"/> (a raft id), or to the most advanced voter if null, and waits
    /// until this node steps down.
    /// </summary>
    /// <exception cref="NotLeaderException">This node does not lead.</exception>
    /// <exception cref="TransferAbortedException">The other did not take over within an election timeout.</exception>
    Task TransferLeadershipAsync(string? target, CancellationToken cancellationToken);

    /// <summary>Adds, promotes or removes a member, and waits until this node has applied it.</summary>
    /// <returns>The index of the entry.</returns>
    /// <exception cref="NotLeaderException">This node does not lead, or lost the lead: if <c>MayHaveHappened</c> the change may still be applied.</exception>
    /// <exception cref="MembershipRefusedException">The change does not fit the group.</exception>
    Task<ulong> ChangeMembershipAsync(MembershipChange change, CancellationToken cancellationToken);
}
