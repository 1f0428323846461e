namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>A node's membership state in its Raft group.</summary>
public enum MemberRole
{
    Removed,
    Learner,
    Voter,
}
