namespace Elastickv.Node.Consensus;

/// <summary>Thread-safe Raft event counters since the process started (spec §12.6).</summary>
public sealed class RaftCounters
{
    private long _leaderChanges;
    private long _failedProposals;
    private long _droppedMessages;
    private long _brokenStreams;
    private long _refusedMessages;
    private long _coldStartRestores;

    /// <summary>Leader changes seen by this node, including the first leader.</summary>
    public long LeaderChanges => Interlocked.Read(ref _leaderChanges);

    /// <summary>Proposals that ended in an error or cancellation, even if later applied.</summary>
    public long FailedProposals => Interlocked.Read(ref _failedProposals);

    /// <summary>Outgoing peer messages that this node dropped.</summary>
    public long DroppedMessages => Interlocked.Read(ref _droppedMessages);

    /// <summary>Streams to peers that could not be opened or ended.</summary>
    public long BrokenStreams => Interlocked.Read(ref _brokenStreams);

    /// <summary>Incoming peer messages dropped because the Raft loop's inbox was full or closed.</summary>
    public long RefusedMessages => Interlocked.Read(ref _refusedMessages);

    /// <summary>Restores of the store from a snapshot at the start of the process.</summary>
    public long ColdStartRestores => Interlocked.Read(ref _coldStartRestores);

    public void CountLeaderChange() => Interlocked.Increment(ref _leaderChanges);

    public void CountFailedProposal() => Interlocked.Increment(ref _failedProposals);

    public void CountDroppedMessages(int count) => Interlocked.Add(ref _droppedMessages, count);

    public void CountBrokenStream() => Interlocked.Increment(ref _brokenStreams);

    public void CountRefusedMessage() => Interlocked.Increment(ref _refusedMessages);

    public void CountColdStartRestore() => Interlocked.Increment(ref _coldStartRestores);
}
