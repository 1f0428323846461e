namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>A leader acknowledged adding a learner or removing a member, with the log index of the change.</summary>
[EventType("member-change-acknowledged")]
internal sealed record MemberChangeAcknowledged(string Member, bool IsRemoval, ulong Index) : EventData
{
    /// <summary>The Raft group, counted from 1.</summary>
    public int Group { get; init; } = 1;

    public override string Describe() => $"{Member} {(IsRemoval ? "removed" : "added as a learner")} at entry {Index}"
        + (Group > 1 ? $" of group {Group}" : "");
}
