using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Formats.Wal;

namespace Elastickv.Jepsen.Checker.Disks.States;

/// <summary>
/// What a restart or a read needs from one Raft group's files: the store, the newest snapshot and the log entries after
/// it. Overwritten rows, older snapshots and earlier entries are leftovers, which stay until they are compacted.
/// </summary>
internal sealed class LiveData
{
    private readonly DiskImage _image;
    private readonly Lazy<HashSet<(ulong Sequence, UInt128 Key)>?> _rows;

    private LiveData(DiskImage image)
    {
        // Other checkers report damage.
        var states = ReplicaStates.Of(image, new AuditNotes()).ToLookup(state => state.IsSnapshot);
        (_image, Store) = (image, states[false].FirstOrDefault());
        Snapshot = states[true].MaxBy(state => state.Index);
        _rows = new(() => Store?.Read().Select(Identify).ToHashSet());
    }

    /// <summary>The store; null if it cannot be read.</summary>
    public ReplicaState? Store { get; }

    /// <summary>The newest snapshot that can be read, if there is one.</summary>
    public ReplicaState? Snapshot { get; }

    public static LiveData Of(DiskImage image) => Derived.From(image, null, () => new LiveData(image));

    /// <summary>Lists the versions that have a value.</summary>
    public static IEnumerable<StoredRow> ListValues(ReplicaState? state) =>
        state?.Read().Where(row => row.Kind == RowKind.Version && !row.Header.IsTombstone) ?? [];

    public bool Contains(WalEntry entry) => entry.Index > (Snapshot?.Index ?? 0);

    /// <summary>Checks whether a row is live. Every row of a store that cannot be read as a whole may be.</summary>
    public bool Contains(RowSource source, StoredRow row) => source.Index is { } index
        ? index >= (Snapshot?.Index ?? 0)
        : source.IsWhole || _rows.Value?.Contains(Identify(row)) != false;

    /// <summary>Lists the entries that a restart replays, in order.</summary>
    public List<WalEntry> ListEntries(Predicate<WalEntry> isWanted)
    {
        var entries = new List<WalEntry>();
        DiskWalk.Entries(_image, new AuditNotes(), entry =>
        {
            // A later record replaces the entries from its index on.
            while (entries is [.., var last] && last.Index >= entry.Index)
                entries.RemoveAt(entries.Count - 1);
            if (Contains(entry) && isWanted(entry))
                entries.Add(entry);
        });
        return entries;
    }

    private static (ulong Sequence, UInt128 Key) Identify(StoredRow row) => (row.Sequence, RowDigest.Of(row.Key.Span));
}
