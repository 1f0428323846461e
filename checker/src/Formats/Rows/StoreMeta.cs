using System.Buffers.Binary;
using Elastickv.Jepsen.Checker.Formats.Inventories;

namespace Elastickv.Jepsen.Checker.Formats.Rows;

/// <summary>What the store notes about itself in rows of LE8 (spec §2.8).</summary>
internal sealed class StoreMeta
{
    private ulong _pendingMark;

    public ulong? AppliedIndex { get; private set; }

    public ulong? LastCommitTimestamp { get; private set; }

    /// <summary>Versions older than this may have been compacted away, on each node by itself.</summary>
    public ulong? MinimumRetainedTimestamp { get; private set; }

    /// <summary>Versions above this are all still there. A compaction that has begun and not ended counts, too.</summary>
    public ulong RetentionMark => Math.Max(MinimumRetainedTimestamp ?? 0, _pendingMark);

    /// <summary>Whether every version that was ever written must still be there. A store that never dropped any may note the number 1.</summary>
    public bool RetainsAll => RetentionMark <= 1;

    /// <summary>Whether a row of kind <see cref="RowKind.Meta"/> is one that stores keep about themselves: a number, or how far a rewrite of old values has come, which is a byte of 0 or 1 and a row's key.</summary>
    public static bool IsLegal(StoredRow row) => row.IsRewriteCursor
        ? row.Value.Length > 0 && row.Value.Span[0] <= 1
        : row.Layout is { Family: RowFamily.Metadata, Model: var line } layout && (row.Value.Length <= line.MaxBytes
            || (line.ValueBytes.Contains(row.Value.Length) && row.Key.Length == layout.Prefix.Length));

    /// <summary>Whether a version must still be there.</summary>
    public bool Retains(ulong commitTimestamp) => RetainsAll || commitTimestamp > RetentionMark;

    /// <summary>Takes a row of kind <see cref="RowKind.Meta"/>; false when it has not the form of one.</summary>
    public bool Take(StoredRow row)
    {
        if (row.Value.Length != sizeof(ulong))
            return false;
        var value = BinaryPrimitives.ReadUInt64LittleEndian(row.Value.Span);
        var name = row.Layout?.ReadAs;
        if (name == "_meta_applied_index")
            AppliedIndex = value;
        else if (name == "_meta_last_commit_ts")
            LastCommitTimestamp = value;
        else if (name == "_meta_min_retained_ts")
            MinimumRetainedTimestamp = value;
        else if (name == "_meta_pending_min_retained_ts")
            _pendingMark = value;
        return true;
    }
}
