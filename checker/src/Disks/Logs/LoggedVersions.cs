using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Entries;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Formats.Wal;

namespace Elastickv.Jepsen.Checker.Disks.Logs;

/// <summary>
/// The row versions that the retained Raft entries may have written. If the log is complete and decodable, any other
/// version bypassed Raft, even if all nodes have it.
/// </summary>
internal sealed class LoggedVersions
{
    /// <summary>
    /// The first data index of an uncompacted Raft log. Index 1 is the bootstrap snapshot or configuration change.
    /// </summary>
    public const ulong First = 2;

    private readonly CommittedLog _committed;
    private readonly ulong _last;

    /// <summary>Maps each Raft index to whether all entries found at it were decoded.</summary>
    private readonly SortedDictionary<ulong, bool> _entries = [];
    private readonly Lazy<ulong[]> _understood;

    /// <summary>The versioned keys of the rows that requests list explicitly.</summary>
    private readonly HashSet<(ulong Commit, UInt128 UserKey)> _rows = [];

    /// <summary>
    /// The commit timestamps of all requests. A command applied out of timestamp order gets a version slightly above
    /// one of these.
    /// </summary>
    private readonly SortedSet<ulong> _open = [];
    private ulong _requests;

    private LoggedVersions(CommittedLog committed)
    {
        (_committed, _last) = (committed, committed.Last);
        _understood = new Lazy<ulong[]>(() => [.. _entries.Where(entry => entry.Value).Select(entry => entry.Key)]);
    }

    public static LoggedVersions Of(RunRecord run, DiskKeys keys, CommittedLog committed)
    {
        // Other checkers report unreadable data.
        var ignored = new AuditNotes();
        var versions = new LoggedVersions(committed);
        foreach (var image in run.Disks)
            DiskWalk.Entries(image, ignored, entry => versions.Take(entry, keys));
        return versions;
    }

    /// <summary>Whether every entry from one index to another is held by some log and was understood.</summary>
    public bool HasAll(ulong first, ulong last)
    {
        if (first > last)
            return true;
        var (from, to) = (Array.BinarySearch(_understood.Value, first), Array.BinarySearch(_understood.Value, last));
        return from >= 0 && to >= 0 && (ulong)(to - from) == last - first;
    }

    /// <summary>The last index that any log holds.</summary>
    public ulong Last => _entries.Keys.LastOrDefault();

    /// <summary>
    /// Whether the log contains commands, whose versions can be derived only from an uncompacted log.
    /// </summary>
    public bool NeedsBeginning { get; private set; }

    /// <summary>
    /// The log entry types that are declared but not decoded, each with its declaration and first index. They are not
    /// gaps in the log, because <c>EntryClaims</c> handles their rows.
    /// </summary>
    public Dictionary<string, (InventoryLine Line, ulong First)> Undecoded { get; } = new(StringComparer.Ordinal);

    /// <summary>Whether an entry has an unknown format, and so may have done anything.</summary>
    public bool HasUnlisted { get; private set; }

    /// <summary>Whether any of the entries may have written a version.</summary>
    public bool MayHaveWritten(StoredRow row)
    {
        var version = row.CommitTimestamp;
        return row.IsLocal
            || row.IsTransactionRecord
            || _rows.Contains((version, RowDigest.Of(row.UserKey.Span)))
            || (NeedsBeginning && _open.GetViewBetween(version - Math.Min(version, _requests), version).Count > 0);
    }

    private void Take(WalEntry entry, DiskKeys keys)
    {
        // An entry above the known commit index may still have been committed and applied.
        var isCommitted = _committed.IsCommitted(entry);
        if ((isCommitted && _entries.ContainsKey(entry.Index)) || _committed.IsLost(entry))
            return;
        var isUnderstood = TryRead(entry, keys);
        if (isCommitted || entry.Index > _last)
            _entries[entry.Index] = isUnderstood && _entries.GetValueOrDefault(entry.Index, defaultValue: true);
    }

    private bool TryRead(WalEntry entry, DiskKeys keys)
    {
        if (entry.Type != 0 || entry.Data.IsEmpty)
            return true;
        HasUnlisted |= entry.HasUnknownPayload;
        if (!OpenedEntries.TryPlain(entry, keys, out var plain))
            return false;
        var decoded = DecodedEntry.Inspect(plain);
        HasUnlisted |= decoded.Unlisted is not null;
        if (decoded.Unlisted is { Line: null or { Topic: not Topic.Entry } })
            return false;
        if ((decoded.Unlisted?.Line ?? decoded.Claim) is { Names: [var name, ..] } line
            && !(Undecoded.TryGetValue(name, out var known) && known.First < entry.Index))
            Undecoded[name] = (line, entry.Index);
        if (!EntryFormat.HasRequests(plain))
            return true;
        var requests = WriteRequest.Of(plain.ToArray(), out var isWhole);
        foreach (var request in requests)
        {
            _requests++;
            NeedsBeginning |= request.MayRise;
            _open.Add(request.Commit);
            foreach (var row in request.Rows)
                _rows.Add((request.Commit, RowDigest.Of(row.UserKey.Span)));
        }

        return (isWhole || decoded.Unlisted is not null) && _rows.Count < LogWrites.Maximum;
    }
}
