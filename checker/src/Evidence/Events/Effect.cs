namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>The observable effects that show that a fault worked; see <see cref="EffectObserved"/>.</summary>
internal enum Effect
{
    CallAnswered,

    /// <summary>The caller of an admin call gave up before the reply.</summary>
    CallCutShort,

    /// <summary>The leader acknowledged a request to transfer its leadership.</summary>
    TransferAcknowledged,

    /// <summary>The node accepted malformed or incomplete requests.</summary>
    RequestsTaken,

    /// <summary>Client requests were stalled.</summary>
    ClientsHeld,

    /// <summary>The node's disk was frozen for the requested duration.</summary>
    DiskStalled,

    /// <summary>Files of a stopped node were replaced by changed ones.</summary>
    FilesChanged,

    /// <summary>A new member was killed after it reported its first snapshot.</summary>
    KilledAfterSnapshot,

    /// <summary>A write to a part of the node's disk was refused.</summary>
    WritesFailed,

    /// <summary>Different nodes led the Raft groups.</summary>
    LeadersApart,

    RangeSplit,

    /// <summary>A node was restarted on a different build, as an upgrade or rollback.</summary>
    BuildChanged,

    /// <summary>A node's files were removed and put back from a copy.</summary>
    Restored,

    /// <summary>A node rotated the cluster's data keys on its own.</summary>
    KeysRotated,

    /// <summary>The fault affected a node's request to its key service.</summary>
    KeyServiceCalled,

    /// <summary>A follower was killed while applying a backlog. The count is the backlog's size in entries.</summary>
    KilledInBacklog,

    /// <summary>The key service denied a node's request, or stayed down for longer than a client retries.</summary>
    KeyServiceFailed,

    /// <summary>
    /// The leader took a new snapshot while a connected follower was still waiting for the previous snapshot.
    /// </summary>
    SnapshotOvertaken,

    /// <summary>A leadership transfer failed, or left two nodes that claimed to lead.</summary>
    TransferInterrupted,

    /// <summary>A learner held entries that no majority of voters had. The count is their number.</summary>
    LearnerAhead,

    /// <summary>
    /// A node was killed while holding locks of prepared transactions. The count is the number of locks.
    /// </summary>
    KilledInCommit,

    /// <summary>A node was partway through re-encrypting its values. The count is the number done.</summary>
    RewriteUnderWay,

    /// <summary>
    /// A follower's connections were reset during a snapshot transfer. The count is the bytes transferred.
    /// </summary>
    SnapshotBroken,

    /// <summary>An isolated leader had uncommitted entries. The count is their number.</summary>
    UncommittedTail,

    /// <summary>A follower installed a snapshot that covered a membership change which it had missed.</summary>
    MembershipMissed,

    /// <summary>
    /// A node was paused while holding locks of prepared transactions. The count is the number of locks.
    /// </summary>
    PausedInCommit,

    /// <summary>Traffic for a node's default Raft group was delayed. The count is in bytes.</summary>
    GroupDelayed,

    /// <summary>
    /// One Raft group committed nothing while others progressed. The count is the entries that they committed.
    /// </summary>
    GroupStalled,
}
