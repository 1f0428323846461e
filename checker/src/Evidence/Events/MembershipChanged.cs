namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>The suite changed a node's membership of the Raft group, or failed to.</summary>
/// <param name="Role">The requested role.</param>
/// <param name="Failure">The reason for a failure; null on success.</param>
[EventType("membership-changed")]
internal sealed record MembershipChanged(string RaftId, MemberRole Role, string? Failure) : EventData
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
