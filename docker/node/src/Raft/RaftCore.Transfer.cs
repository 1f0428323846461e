namespace Elastickv.Node.Raft;

/// <content>Handing over the lead (Raft dissertation §3.10).</content>
public partial class RaftCore
{
    /// <summary>The target of the leadership transfer, or 0. Proposals are rejected meanwhile.</summary>
    private ulong _transferTarget;

    private int _transferElapsed;

    public bool IsTransferring => _transferTarget != 0;

    /// <summary>
    /// Transfers leadership to a voter once it has caught up. Aborts after <see cref="RaftConfig.ElectionTicks"/>.
    /// </summary>
    /// <param name="target">The successor, or 0 for the voter that holds most of the log.</param>
    public TransferOutcome TransferLeadership(ulong target)
    {
        if (Role != Role.Leader)
            return TransferOutcome.NotLeader;
        if (target == Id)
            return TransferOutcome.AlreadyLeader;

        var member = target == 0 ? MostAdvancedVoter() : _tracker.Find(target);
        if (member is null or { IsLearner: true })
            return TransferOutcome.NoSuchVoter;

        if (_transferTarget != member.Id)
        {
            _transferTarget = member.Id;
            _transferElapsed = 0;
            ContinueTransfer(member);
        }

        return TransferOutcome.Started;
    }

    private Progress? MostAdvancedVoter() => _tracker.Members
        .Where(member => member.Id != Id && !member.IsLearner)
        .OrderByDescending(member => member.RecentlyActive)
        .ThenByDescending(member => member.Match)
        .FirstOrDefault();

    private void ContinueTransfer(Progress member)
    {
        if (member.Id == _transferTarget && member.Match == _log.LastIndex)
            Send(To(member.Id, MessageType.TimeoutNow));
    }

    private void TickTransfer()
    {
        if (_transferTarget != 0 && ++_transferElapsed >= _config.ElectionTicks)
            _transferTarget = 0;
    }
}
