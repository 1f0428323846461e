namespace Elastickv.Node.Raft;

/// <summary>A member's Raft role. A learner is always a follower.</summary>
public enum Role
{
    Follower = 0,

    /// <summary>Running a PreVote round, without having raised its term.</summary>
    PreCandidate = 1,
    Candidate = 2,
    Leader = 3,
}
