using System.ComponentModel;
using System.Text.Json.Serialization;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>What a node's captured files must show for its stop to be a known one.</summary>
[JsonConverter(typeof(KebabCaseEnum<StopProof>))]
[EditorBrowsable(EditorBrowsableState.Never)]
public enum StopProof
{
    /// <summary>Nothing: the stop leaves no trace on the disk.</summary>
    None,

    /// <summary>Its sidecar's index is below that of its newest snapshot.</summary>
    SidecarBehindSnapshot,

    /// <summary>Its log has a key change or registration after the last write that it applied.</summary>
    KeyEntryReplayed,

    /// <summary>Its store has no registry row for it under its active storage key.</summary>
    NoRegistryRow,

    /// <summary>Its log has no entry, as after a restore from a snapshot.</summary>
    EmptyLog,

    /// <summary>The log has two different keys with one id.</summary>
    ConflictingKeys,

    /// <summary>It has acknowledged no entry after the snapshot that it installed last.</summary>
    NoEntryAfterSnapshot,

    /// <summary>It took a snapshot above the commit index that its log records.</summary>
    SnapshotAboveCommit,

    /// <summary>It logged the error while a fault made writes fail, and names a file that the fault affected.</summary>
    FailedWrite,

    /// <summary>It has no store, only the one that a snapshot install has moved aside.</summary>
    StoreMovedAside = 20,
}
