namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>A node caught up by installing a snapshot (<see cref="RunNote.SnapshotInstalled"/>).</summary>
/// <param name="Index">The last entry that the snapshot covers.</param>
/// <param name="LastLogIndex">The last entry of the node's log before that.</param>
[EventType("snapshot-installed")]
internal sealed record SnapshotInstalled(ulong Index, ulong LastLogIndex) : EventData
{
    public override string Describe() => $"up to {Index}, over a log that ended with {LastLogIndex}";
}
