namespace Elastickv.Jepsen.Checker.Evidence.Events;

internal enum MemberRole
{
    Removed,
    Learner,
    Voter,
}
