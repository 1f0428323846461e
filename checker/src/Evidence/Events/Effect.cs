namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>What a fault measured while it worked; see <see cref="EffectObserved"/>.</summary>
public enum Effect
{
    /// <summary>An admin call got a reply.</summary>
    CallAnswered,

    /// <summary>The caller of an admin call gave up before the reply.</summary>
    CallCutShort,

    /// <summary>The leader acknowledged a request to transfer its leadership.</summary>
    TransferAcknowledged,

    /// <summary>The node took malformed or unfinished requests.</summary>
    RequestsTaken,

    /// <summary>Clients had to wait.</summary>
    ClientsHeld,

    /// <summary>The node's disk was frozen for as long as was asked.</summary>
    DiskStalled,

    /// <summary>Files of a stopped node were replaced by changed ones.</summary>
    FilesChanged,

    /// <summary>A newcomer was killed after it had reported its first snapshot.</summary>
    KilledAfterSnapshot,

    /// <summary>A write to a part of the node's disk was refused.</summary>
    WritesFailed,

    /// <summary>Different nodes led the Raft groups.</summary>
    LeadersApart,

    /// <summary>A range of keys was split.</summary>
    RangeSplit,

    /// <summary>A node was started on the other build.</summary>
    BuildChanged,

    /// <summary>A node's files were removed and put back from a copy.</summary>
    Restored,

    /// <summary>A node gave the cluster new data keys by itself.</summary>
    KeysRotated,

    /// <summary>A node's request to its key service met the fault.</summary>
    KeyServiceCalled,

    /// <summary>A follower was killed on being seen to apply a backlog of so many entries.</summary>
    KilledInBacklog,

    /// <summary>The key service denied a node's request, or stayed down for longer than a client retries.</summary>
    KeyServiceFailed,

    /// <summary>The leader took a snapshot while a connected follower still waited for the one before.</summary>
    SnapshotOvertaken,

    /// <summary>A leadership transfer failed, or left two nodes that claimed to lead.</summary>
    TransferInterrupted,

    /// <summary>A learner had so many entries that no majority of the voters had.</summary>
    LearnerAhead,

    /// <summary>A node was killed while its stores held so many locks of prepared transactions.</summary>
    KilledInCommit,

    /// <summary>A node had rewritten so many values, and had not finished.</summary>
    RewriteUnderWay,

    /// <summary>The connections of a follower were reset after so many bytes of its snapshot.</summary>
    SnapshotBroken,

    /// <summary>A leader that was cut off had so many uncommitted entries.</summary>
    UncommittedTail,

    /// <summary>A follower installed a snapshot that covered a membership change which it had missed.</summary>
    MembershipMissed,

    /// <summary>A node was paused while its stores held so many locks of prepared transactions.</summary>
    PausedInCommit,

    /// <summary>So many bytes for a node's default group were delayed.</summary>
    GroupDelayed,

    /// <summary>One Raft group committed nothing while the others committed so many entries.</summary>
    GroupStalled,
}
