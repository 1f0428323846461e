namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>A measurement that shows that a fault took effect. The event's name is the fault's name.</summary>
/// <param name="Count">The amount, in a unit that depends on the effect.</param>
[EventType("effect-observed")]
internal sealed record EffectObserved(Effect Effect, long Count) : EventData
{
    public const string Kind = "fault-effect";

    public override string Describe() => Effect switch
    {
        Effect.CallAnswered => $"admin calls answered: {Count}",
        Effect.CallCutShort => $"admin calls abandoned before their reply: {Count}",
        Effect.TransferAcknowledged => "the transfer was acknowledged",
        Effect.RequestsTaken => $"malformed requests accepted: {Count}",
        Effect.ClientsHeld => $"clients stalled: {Count}",
        Effect.DiskStalled => $"disk stalls: {Count}",
        Effect.FilesChanged => "its files were changed",
        Effect.WritesFailed => "writes to its disk failed",
        Effect.LeadersApart => "different nodes led the Raft groups",
        Effect.RangeSplit => "a range was split",
        Effect.BuildChanged => "it was started on the other build",
        Effect.Restored => $"files restored from a copy: {Count}",
        Effect.KeysRotated => $"new data keys: {Count}",
        Effect.KeyServiceFailed => $"requests to the key service failed, retries included: {Count}",
        Effect.KeyServiceCalled => $"requests to the key service affected: {Count}",
        Effect.KilledInBacklog => $"it was killed while it applied a backlog of {Count} entries",
        Effect.SnapshotOvertaken => "the leader took a snapshot while the follower waited for the one before",
        Effect.TransferInterrupted => "a leadership transfer was interrupted",
        Effect.LearnerAhead => $"entries that the learner had, and no quorum: {Count}",
        Effect.KilledInCommit or Effect.PausedInCommit => $"locks of prepared transactions: {Count}",
        Effect.GroupDelayed => $"bytes of the default group that were delayed: {Count}",
        Effect.GroupStalled => $"the group committed nothing, and the others {Count} entries",
        Effect.RewriteUnderWay => $"values that an unfinished rewrite had reached: {Count}",
        Effect.SnapshotBroken => $"the transfer of a snapshot was reset after {Count} bytes",
        Effect.UncommittedTail => $"uncommitted entries in its log: {Count}",
        Effect.MembershipMissed => "a follower got a membership change through a snapshot",
        _ => "it was killed after its first snapshot",
    };
}
