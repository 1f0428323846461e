using Elastickv.Node.Consensus.Membership;
using Elastickv.Node.Consensus.Proposals;
using Elastickv.Node.Raft;
using Elastickv.Node.Storage.Rewrite;

namespace Elastickv.Node.Consensus.Loop;

/// <summary>The thread-safe facade of a Raft group. Posts calls to the group's loop and awaits their results.</summary>
internal sealed class RaftGroup(Inbox<LoopInput> inbox, StatusBoard status, LeaderLease lease, Members members, RaftCounters counters, TimeProvider time) : IConsensus, IPeerReceiver
{
    /// <summary>Turns a payload into the one that is logged.</summary>
    public Func<ReadOnlyMemory<byte>, ReadOnlyMemory<byte>> Amend { get; init; } = payload => payload;

    public GroupStatus Status => status.Current;

    public bool HoldsLease => lease.IsHeld(time.GetTimestamp());

    public async Task<Applied> ProposeAsync(ReadOnlyMemory<byte> payload, ProposalKind kind, CancellationToken cancellationToken, ulong? leadTerm = null)
    {
        var proposal = new PendingProposal(Amend(payload), kind, leadTerm);
        await using var abandon = cancellationToken.UnsafeRegister(_ => proposal.Abandon(cancellationToken), null);
        Post(new LoopInput.Propose(proposal), proposal.Fail);
        try
        {
            return await proposal.Completion;
        }
        catch
        {
            counters.CountFailedProposal();
            throw;
        }
    }

    public async Task<ulong> ReadFenceAsync(CancellationToken cancellationToken)
    {
        var waiter = new TaskCompletionSource<ulong>(TaskCreationOptions.RunContinuationsAsynchronously);
        await using var abandon = cancellationToken.UnsafeRegister(_ => waiter.TrySetCanceled(cancellationToken), null);
        Post(new LoopInput.Fence(waiter), e => waiter.TrySetException(e));
        return await waiter.Task;
    }

    public async Task TransferLeadershipAsync(string? target, CancellationToken cancellationToken)
    {
        var number = target is null ? 0 : members.NumberOf(target) ?? throw new ArgumentException($"no member {target}", nameof(target));
        var waiter = new TaskCompletionSource<TransferOutcome>(TaskCreationOptions.RunContinuationsAsynchronously);
        Post(new LoopInput.Transfer(number, waiter), e => waiter.TrySetException(e));
        switch (await waiter.Task.WaitAsync(cancellationToken))
        {
            case TransferOutcome.NotLeader:
                throw Proposer.NotLeader("etcd raft engine is not leader", mayHaveHappened: false);
            case TransferOutcome.NoSuchVoter:
                throw new ArgumentException($"{target ?? "nobody"} is no other voter", nameof(target));
            case TransferOutcome.GivenUp:
                throw new TransferAbortedException();
        }
    }

    public async Task<ulong> ChangeMembershipAsync(MembershipChange change, CancellationToken cancellationToken)
    {
        var waiter = new TaskCompletionSource<ulong>(TaskCreationOptions.RunContinuationsAsynchronously);
        Post(new LoopInput.ChangeMembership(change, waiter), e => waiter.TrySetException(e));
        return await waiter.Task.WaitAsync(cancellationToken);
    }

    /// <summary>Re-encrypts one batch of rows on the loop's thread.</summary>
    public async Task<RewriteStep> RewriteAsync(int maxRows, CancellationToken cancellationToken)
    {
        var waiter = new TaskCompletionSource<RewriteStep>(TaskCreationOptions.RunContinuationsAsynchronously);
        Post(new LoopInput.RewriteValues(maxRows, waiter), e => waiter.TrySetException(e));
        return await waiter.Task.WaitAsync(cancellationToken);
    }

    // Must not be lost, or this peer's response could extend the lease beyond its election timeout.
    public void PeerIntroduced(ulong id, TimeSpan electionTimeout) => inbox.Post(new LoopInput.PeerIntroduced(id, electionTimeout));

    public bool Receive(Message message)
    {
        if (inbox.TryPost(new LoopInput.PeerMessage(message)))
            return true;
        counters.CountRefusedMessage();
        return false;
    }

    /// <summary>Queues a verified snapshot from the leader. Returns false if it was dropped.</summary>
    public bool ReceiveSnapshot(LoopInput.SnapshotArrived arrived) => inbox.TryPost(arrived);

    public void PeerUnreachable(ulong id) => inbox.TryPost(new LoopInput.PeerUnreachable(id));

    // Must not be lost, or the member is sent nothing more.
    public void SnapshotSent(ulong id, bool arrived) => inbox.Post(new LoopInput.SnapshotSent(id, arrived));

    private void Post(LoopInput input, Action<Exception> refuse)
    {
        if (!inbox.TryPost(input))
            refuse(status.Current.Role == "shutdown" ? Proposer.NotLeader("etcd raft engine is stopped", mayHaveHappened: false) : new ProposalsFullException());
    }
}
