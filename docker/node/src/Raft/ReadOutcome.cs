namespace Elastickv.Node.Raft;

public enum ReadOutcome
{
    /// <summary>
    /// The read is queued, and will appear in <see cref="Ready.ReadStates"/> or <see cref="Ready.FailedReads"/>.
    /// </summary>
    Accepted,
    NotLeader,

    /// <summary><see cref="RaftConfig.MaxPendingReads"/> requests are waiting already.</summary>
    TooManyReads,
}
