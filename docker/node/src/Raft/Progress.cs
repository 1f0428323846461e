namespace Elastickv.Node.Raft;

/// <summary>
/// The leader's replication state for one member, including itself. Other roles use it only for membership.
/// </summary>
public sealed class Progress
{
    private readonly Inflights _inflights;

    internal Progress(ulong id, bool isLearner, ulong next, Inflights inflights)
    {
        (Id, IsLearner, _inflights) = (id, isLearner, inflights);
        Reset(next);
        RecentlyActive = true;
    }

    public ulong Id { get; }

    public bool IsLearner { get; internal set; }

    public ProgressState State { get; private set; }

    /// <summary>The highest index known to be durably replicated on the member.</summary>
    public ulong Match { get; private set; }

    /// <summary>Next entry to send; in <see cref="ProgressState.Replicate"/> ahead of <see cref="Match"/>.</summary>
    public ulong Next { get; private set; }

    /// <summary>The index of the snapshot in flight, or 0.</summary>
    public ulong PendingSnapshot { get; private set; }

    /// <summary>Whether the member has responded since the last CheckQuorum.</summary>
    public bool RecentlyActive { get; internal set; }

    /// <summary>The number of unacknowledged append messages.</summary>
    public int Inflight => _inflights.Count;

    /// <summary>The highest commit index sent to the member.</summary>
    internal ulong SentCommit { get; private set; }

    /// <summary>The latest ReadIndex round that the member acknowledged.</summary>
    internal ulong ConfirmedRound { get; set; }

    /// <summary>Whether probing is paused until an append or heartbeat response arrives.</summary>
    internal bool AwaitsAnswer { get; private set; }

    /// <summary>
    /// Whether to send an append even without entries, because the member answered a heartbeat while earlier appends
    /// may be lost.
    /// </summary>
    internal bool NeedsEmptyAppend { get; set; }

    internal bool MayReceiveEntries => State switch
    {
        ProgressState.Probe => !AwaitsAnswer,
        ProgressState.Replicate => !_inflights.IsFull,
        _ => false,
    };

    internal void Reset(ulong next)
    {
        Match = 0;
        Next = next;
        ConfirmedRound = 0;
        RecentlyActive = false;
        Enter(ProgressState.Probe);
    }

    internal void BecomeProbe()
    {
        Next = Math.Max(Match, PendingSnapshot) + 1;
        Enter(ProgressState.Probe);
    }

    internal void BecomeReplicate()
    {
        Next = Match + 1;
        Enter(ProgressState.Replicate);
    }

    internal void BecomeSnapshot(ulong index)
    {
        Enter(ProgressState.Snapshot);
        PendingSnapshot = index;
        Next = index + 1;
    }

    /// <summary>Returns to probing after a snapshot transfer, paused until the member responds.</summary>
    internal void SnapshotEnded(bool arrived)
    {
        if (!arrived)
            PendingSnapshot = 0;
        BecomeProbe();
        AwaitsAnswer = true;
    }

    /// <summary>Notes an append of <paramref name="count"/> entries after <c>Next - 1</c>.</summary>
    internal void Sent(int count, long bytes, ulong commit)
    {
        if (State == ProgressState.Probe)
        {
            AwaitsAnswer = true;
            return;
        }

        Invariant.Holds(State == ProgressState.Replicate, $"an append was sent to {Id} beside a snapshot");

        if (count > 0)
        {
            Next += (ulong)count;
            _inflights.Add(Next - 1, bytes);
        }

        SentCommit = Math.Max(SentCommit, Math.Min(commit, Next - 1));
        NeedsEmptyAppend = false;
    }

    /// <summary>Advances the match index. Returns false if the acknowledgement is stale.</summary>
    internal bool Acknowledge(ulong index)
    {
        if (index <= Match)
            return false;

        Match = index;
        Next = Math.Max(Next, index + 1);
        AwaitsAnswer = false;
        _inflights.FreeTo(index);
        return true;
    }

    /// <summary>Moves the next index back after a rejected append. Returns false if the rejection is stale.</summary>
    internal bool Refuse(ulong rejected, ulong hint)
    {
        if (State == ProgressState.Snapshot || rejected <= Match)
            return false;

        if (State == ProgressState.Replicate)
        {
            BecomeProbe();
            return true;
        }

        if (Next - 1 != rejected)
            return false;

        Next = Math.Max(Math.Min(rejected, hint + 1), Match + 1);
        AwaitsAnswer = false;
        return true;
    }

    /// <summary>Records a heartbeat response and resumes probing.</summary>
    internal void HeartbeatAcknowledged(ulong lastIndex)
    {
        RecentlyActive = true;
        AwaitsAnswer = false;
        NeedsEmptyAppend = State == ProgressState.Replicate && Match < lastIndex;
    }

    private void Enter(ProgressState state)
    {
        State = state;
        PendingSnapshot = 0;
        SentCommit = 0;
        AwaitsAnswer = false;
        NeedsEmptyAppend = false;
        _inflights.Clear();
    }
}
