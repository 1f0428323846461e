using Elastickv.Jepsen.Checker.Formats.Rows;

namespace Elastickv.Jepsen.Checker.Formats.Snapshots;

/// <summary>A reader for the store data of a snapshot (spec §11.3), which follows an eight-byte format magic.</summary>
internal abstract class SnapshotPart
{
    /// <summary>The store's last commit timestamp, once reading has begun.</summary>
    public ulong LastCommitTimestamp { get; protected set; }

    /// <summary>The reason why reading the rows failed, or null. Valid after they are enumerated.</summary>
    public string? Damage { get; protected set; }

    public abstract IEnumerable<StoredRow> Rows(SnapshotCursor cursor);
}
