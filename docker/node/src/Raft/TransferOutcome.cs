namespace Elastickv.Node.Raft;

public enum TransferOutcome
{
    /// <summary>The transfer has begun, and runs while <see cref="RaftCore.IsTransferring"/> is true.</summary>
    Started,

    /// <summary>This member no longer leads the term in which the transfer began.</summary>
    HandedOver,

    /// <summary>The target did not take over within an election timeout.</summary>
    GivenUp,
    NotLeader,

    AlreadyLeader,

    /// <summary>The target is no voter of the group, or there is no other voter.</summary>
    NoSuchVoter,
}
