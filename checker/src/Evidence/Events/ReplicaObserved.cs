namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>A member's replication progress after all faults were healed and it had time to catch up.</summary>
/// <param name="Applied">The last entry that it had applied.</param>
/// <param name="Committed">The last entry that the leader had committed before the wait.</param>
/// <param name="Snapshot">The last entry that its newest snapshot covers; 0 for none.</param>
/// <param name="IdleSeconds">For how long its log, its snapshot and its applied index had not changed.</param>
[EventType("replica-observed")]
internal sealed record ReplicaObserved(ulong Applied, ulong Committed, ulong Snapshot, double IdleSeconds) : EventData
{
    public const string Name = "replica";

    /// <summary>The replica's Raft group, counted from 1; null if there is only one.</summary>
    public int? Group { get; init; }

    /// <summary>
    /// The member list that the node reported after catching up, with learners marked; null if not reported.
    /// </summary>
    public string? Members { get; init; }

    public override string Describe() => $"applied {Applied} of {Committed}, snapshot at {Snapshot}{InGroup}";

    /// <summary>A suffix such as " in group 2", or empty if there is only one group.</summary>
    internal string InGroup => Group is null ? "" : $" in group {Group}";
}
