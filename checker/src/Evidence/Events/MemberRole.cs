namespace Elastickv.Jepsen.Checker.Evidence.Events;

public enum MemberRole
{
    Removed,
    Learner,
    Voter,
}
