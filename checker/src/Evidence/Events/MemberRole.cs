namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>What a node is to its Raft group.</summary>
public enum MemberRole
{
    Removed,
    Learner,
    Voter,
}
