namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>
/// The leader of one of several Raft groups has changed. The event's node leads now; without a node, none does.
/// </summary>
/// <param name="Group">The group, counted from 1.</param>
[EventType("group-leader")]
internal sealed record GroupLeaderSeen(int Group) : EventData
{
    public const string Name = "group-leader";

    public override string Describe() => $"leadership of group {Group}";
}
