namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>The suite changed a node's membership of the Raft group, or failed to.</summary>
/// <param name="RaftId">The node's id in the group.</param>
/// <param name="Role">What it was to become.</param>
/// <param name="Failure">Why it did not, for a person; null if it did.</param>
[EventType("membership-changed")]
public sealed record MembershipChanged(string RaftId, MemberRole Role, string? Failure) : EventData
{
    public const string Note = "membership";

    public override string Describe()
    {
        var change = Role switch
        {
            MemberRole.Removed => "removed",
            MemberRole.Learner => "added as a learner",
            _ => "made a voter",
        };
        return Failure is null ? $"{RaftId} was {change}" : $"{RaftId} was not {change}: {Failure}";
    }
}
