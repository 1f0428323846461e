namespace Elastickv.Node.Raft;

/// <summary>The immediate result of a proposal. Every value but <see cref="Appended"/> is a definite failure.</summary>
public enum ProposalOutcome
{
    /// <summary>
    /// Appended to the leader's log. Another leader may still overwrite it, so compare terms when its index is applied.
    /// </summary>
    Appended,
    NotLeader,

    /// <summary>A leadership transfer is in progress.</summary>
    Transferring,

    /// <summary><see cref="RaftConfig.MaxUncommittedBytes"/> reached.</summary>
    LogFull,

    /// <summary>
    /// The proposal exceeds <see cref="RaftConfig.MaxProposalBytes"/> or is empty, which is reserved for a new leader's
    /// no-op.
    /// </summary>
    BadSize,

    /// <summary>Another membership change, or the leader's first entry, has not been applied yet.</summary>
    ConfChangePending,

    /// <summary>The change would change nothing, or remove the last voter.</summary>
    InvalidConfChange,
}
