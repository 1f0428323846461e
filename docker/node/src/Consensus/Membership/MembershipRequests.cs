using Elastickv.Node.Consensus.Proposals;
using Elastickv.Node.Raft;
using Elastickv.Node.StateMachine.Writers;

namespace Elastickv.Node.Consensus.Membership;

/// <summary>Proposes and applies membership changes, one at a time. Owned by the Raft loop.</summary>
internal sealed class MembershipRequests(RaftCore core, Members members, Action<ulong> changed)
{
    private (ulong Index, ulong Term, TaskCompletionSource<ulong> Waiter)? _underWay;
    private (ulong Index, TaskCompletionSource<ulong> Waiter)? _applied;

    /// <summary>The index of the last membership change.</summary>
    public ulong Index => members.Index;

    public bool IsUnderWay => _underWay is not null;

    public void Submit(MembershipChange change, TaskCompletionSource<ulong> waiter)
    {
        if (Validate(change) is { } complaint)
        {
            waiter.TrySetException(complaint);
            return;
        }

        var number = NodeIdentity.Of(change.Member.Id).FullId;
        var isKnown = members.AdoptsAddresses
            ? change.Member.Address.Length == 0
            : core.Members.Any(member => member.Id == number);
        var result = core.ProposeConfChange(new ConfChange(change.Type, number, MemberContext.Encode(change.Member, isKnown)));
        if (result.IsAppended)
            _underWay = (result.Index, result.Term, waiter);
        else
            waiter.TrySetException(Refusal(result.Outcome, change));
    }

    /// <summary>Applies a membership entry and decides its pending request.</summary>
    public void Apply(Entry entry)
    {
        var change = ConfChange.Decode(entry.Data);
        if (MemberContext.Decode(change) is { } member)
            members.LearnFromEntry(member);
        core.ApplyConfChange(entry);
        if (change.Type == ConfChangeType.Remove)
            members.ForgetIfColliding(change.NodeId);
        changed(entry.Index);
        if (_underWay is not { } waiting || waiting.Index > entry.Index)
            return;
        _underWay = null;
        if (waiting.Index == entry.Index && waiting.Term == entry.Term)
            _applied = (entry.Index, waiting.Waiter);
        else
            waiting.Waiter.TrySetException(Proposer.NotLeader("leadership lost", mayHaveHappened: false));
    }

    /// <summary>
    /// Completes the request whose entry was applied. Call this once the status is published, so that the caller's next
    /// query shows the change.
    /// </summary>
    public void AnswerApplied()
    {
        _applied?.Waiter.TrySetResult(_applied.Value.Index);
        _applied = null;
    }

    /// <summary>Reports the membership change caused by installing a snapshot.</summary>
    public void Restored(ulong index) => changed(index);

    /// <summary>Fails the pending change as indeterminate after leadership is lost.</summary>
    public void LeadLost(string reason)
    {
        _underWay?.Waiter.TrySetException(Proposer.NotLeader(reason, mayHaveHappened: true));
        _underWay = null;
    }

    private Exception? Validate(MembershipChange change)
    {
        if (core.Role != Role.Leader)
            return Proposer.NotLeader(core.Leader == 0 ? "leader not found" : "etcd raft engine is not leader", mayHaveHappened: false);
        if (change.PreviousIndex != 0 && change.PreviousIndex != members.Index)
            return new MembershipRefusedException(
                $"previous_index {change.PreviousIndex} is not the configuration's index {members.Index}");
        var match = core.Members.FirstOrDefault(member => member.Id == NodeIdentity.Of(change.Member.Id).FullId)?.Match ?? 0;
        return match < change.LeastReplicated
            ? new MembershipRefusedException(
                $"{change.Member.Id} holds the log up to index {match}, not {change.LeastReplicated}")
            { Replicated = match }
            : null;
    }

    private static Exception Refusal(ProposalOutcome outcome, MembershipChange change) => outcome switch
    {
        ProposalOutcome.ConfChangePending =>
            new MembershipRefusedException("another change of membership is under way") { IsBusy = true },
        ProposalOutcome.InvalidConfChange => new MembershipRefusedException($"{change.Type} of {change.Member.Id} changes nothing, or leaves no voter"),
        ProposalOutcome.LogFull => new ProposalsFullException(),
        ProposalOutcome.Transferring => Proposer.NotLeader("leadership transfer in progress", mayHaveHappened: false),
        _ => Proposer.NotLeader("etcd raft engine is not leader", mayHaveHappened: false),
    };
}
