namespace Elastickv.Node.Raft;

/// <content>Terms and roles: which messages move a member from one to another.</content>
public partial class RaftCore
{
    /// <summary>
    /// Ticks since the last message from any leader, capped at the election timeout. Starts at 0 after a restart, since
    /// a <see cref="LeaderLease"/> may rest on a response sent just before it.
    /// </summary>
    private int _sinceLeader;

    /// <summary>
    /// Whether this member leads or heard from a leader within the election timeout. If so, it grants votes only for a
    /// leadership transfer.
    /// </summary>
    private bool HearsFromLeader => Role == Role.Leader || _sinceLeader < _config.ElectionTicks;

    /// <summary>
    /// Adopts a message's higher term where Raft requires it. Returns false if the message must be ignored.
    /// </summary>
    private bool TakeNewerTerm(Message message)
    {
        switch (message.Type)
        {
            case MessageType.Vote or MessageType.PreVote when message.Context != Message.ForcedVote && HearsFromLeader:
                return false;
            case MessageType.PreVote:
            case MessageType.PreVoteResponse when !message.Reject:
                return true;
            default:
                var leads = message.Type is MessageType.Append or MessageType.Heartbeat or MessageType.InstallSnapshot;
                BecomeFollower(message.Term, leads ? message.From : 0);
                return true;
        }
    }

    /// <summary>
    /// Responds to a stale-term message with the current term. Otherwise a member that raised its term while
    /// partitioned could neither follow the leader nor, with PreVote, depose it.
    /// </summary>
    private void AnswerStaleTerm(Message message)
    {
        switch (message.Type)
        {
            case MessageType.Append or MessageType.Heartbeat or MessageType.InstallSnapshot:
                Send(To(message.From, MessageType.HeartbeatResponse));
                break;
            case MessageType.PreVote:
                Send(WithCommit(To(message.From, MessageType.PreVoteResponse) with { Reject = true }));
                break;
            case MessageType.Vote:
                Send(WithCommit(To(message.From, MessageType.VoteResponse) with { Reject = true }));
                break;
        }
    }

    private void FollowSender(Message message)
    {
        Invariant.Holds(
            Role != Role.Leader && (Leader == 0 || Leader == message.From),
            $"{message.From} leads term {Term}, and so does {Leader}");
        if (Role != Role.Follower)
            BecomeFollower(Term, message.From);
        Leader = message.From;
        _electionElapsed = 0;
        _sinceLeader = 0;
    }

    private void BecomeFollower(ulong term, ulong leader)
    {
        // A former leader has not heard from another leader recently.
        if (Role == Role.Leader)
            _sinceLeader = _config.ElectionTicks;
        Reset(term);
        Role = Role.Follower;
        Leader = leader;
    }

    private void BecomePreCandidate()
    {
        Role = Role.PreCandidate;
        Leader = 0;
        _votes.Clear();
        _electionElapsed = 0;
        _electionTimeout = DrawElectionTimeout();
    }

    private void BecomeCandidate()
    {
        Reset(Term + 1);
        Role = Role.Candidate;
        _vote = Id;
    }

    private void BecomeLeader()
    {
        Invariant.Holds(Role == Role.Candidate && IsVoter, $"{Role} becomes leader");
        Reset(Term);
        Role = Role.Leader;
        Leader = Id;
        foreach (var member in _tracker.Members)
            member.Reset(_log.LastIndex + 1);
        _tracker.Self!.BecomeReplicate();
        _tracker.Self.RecentlyActive = true;
        _uncommittedBytes = _log.BytesBetween(_log.Committed, _log.LastIndex);

        // Nothing of an older term is committed by counting (Raft §5.4.2); an empty entry of the own term commits all before it.
        AppendAsLeader(EntryType.Normal, default);
        _firstOfTerm = _log.LastIndex;
        _lastConfChange = _firstOfTerm;
        AcknowledgeOwnEntries();
    }

    private void Reset(ulong term)
    {
        if (term != Term)
        {
            Invariant.Holds(term > Term, $"term {term} after {Term}");
            Term = term;
            _vote = 0;
        }

        Leader = 0;
        _votes.Clear();
        _electionElapsed = 0;
        _heartbeatElapsed = 0;
        _heartbeatIsDue = false;
        _quorumElapsed = 0;
        _electionTimeout = DrawElectionTimeout();
        _transferTarget = 0;
        _reads.Fail(_failedReads);
    }
}
