using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Formats.Images;

namespace Elastickv.Jepsen.Checker.Formats.Wal;

/// <summary>The Raft log of one image: its segments in order.</summary>
public sealed class WalLog
{
    private readonly List<WalSegment> _segments;
    private ulong _firstSnapshot;
    private ulong _newestSnapshot;
    private bool _hasState;

    public WalLog(DiskImage image)
    {
        Files = [.. image.Files
            .Where(file => file.Path.Contains("/wal/", StringComparison.Ordinal) || file.Path.StartsWith("wal/", StringComparison.Ordinal))
            .Where(file => file.Name.EndsWith(".wal", StringComparison.Ordinal))
            .OrderBy(file => file.Path, StringComparer.Ordinal)];
        _segments = [.. Files.Select(file => new WalSegment(file))];
    }

    /// <summary>The segments' files.</summary>
    public IReadOnlyList<DiskFile> Files { get; }

    /// <summary>Records whose checksum is wrong, records that hold no entry though they should, and places where a segment could not be read on.</summary>
    public List<(DiskFile File, long Offset, string Reason)> Damage { get; } = [];

    /// <summary>How each segment that was read ended.</summary>
    public List<(DiskFile File, WalStop Stop)> Stops { get; } = [];

    /// <summary>Whether the node was ever brought forward by another's snapshot instead of by entries, as far as <see cref="Entries"/> was read.</summary>
    public bool InstalledSnapshot => InstalledIndex > 0;

    /// <summary>The index of the last snapshot that took the place of the log, 0 if none did; as far as <see cref="Entries"/> was read.</summary>
    internal ulong InstalledIndex { get; private set; }

    /// <summary>The index of the newest snapshot that the log tells of, as far as <see cref="Entries"/> was read.</summary>
    internal ulong NewestSnapshot => _newestSnapshot;

    /// <summary>The index of the snapshot that precedes all entries, or 0.</summary>
    internal ulong FirstSnapshot => _firstSnapshot;

    /// <summary>Up to where the log is known to be committed, as far as <see cref="Entries"/> was read.</summary>
    internal ulong Committed { get; private set; }

    /// <summary>Whether the node ever took a snapshot above the commit index that it had recorded by then.</summary>
    internal bool HasSnapshotAboveCommit { get; private set; }

    /// <summary>Told of every hard state as <see cref="Entries"/> comes by it.</summary>
    internal Action<WalState>? OnState { get; init; }

    /// <summary>What stands in the log, as far as <see cref="Entries"/> was read.</summary>
    internal LogTerms Terms { get; } = new();

    /// <summary>
    /// Indexes that should stand in the log and do not, as far as <see cref="Entries"/> was read. A log whose first segments were released begins with the snapshot that was the newest
    /// when its first segment was made; what came between the two went with them, once a later snapshot covered it.
    /// </summary>
    internal IEnumerable<(ulong First, ulong Last)> Holes()
    {
        for (var i = 1; i < Terms.Runs.Count; i++)
        {
            var (first, last) = (Terms.Runs[i - 1].Last + 1, Terms.Runs[i].First - 1);
            var isReleased = first == _firstSnapshot + 1 && last <= _newestSnapshot;
            if (first <= last && !isReleased)
                yield return (first, last);
        }
    }

    /// <summary>
    /// Every entry that was ever written, also such as a later one with the same index has replaced. What stands in a record whose checksum is wrong is damage and no entry.
    /// </summary>
    /// <exception cref="IOException">A segment cannot be read.</exception>
    public IEnumerable<WalEntry> Entries()
    {
        for (var i = 0; i < _segments.Count; i++)
        {
            foreach (var record in _segments[i].Records())
            {
                if (!record.Intact)
                {
                    Damage.Add((Files[i], record.Offset,
                        $"a record of type {record.Type} is damaged: its checksum is wrong, or its padding is not "
                            + "zero"));
                    continue;
                }

                if (!FitsItsType(record))
                    Damage.Add((Files[i], record.Offset, $"a record of type {record.Type} has unexpected contents"));
                Take(record, Files[i].Path);
                if (record.Type != WalRecordType.Entry)
                    continue;
                if (WalEntry.Parse(record, Files[i].Path) is { } entry)
                {
                    Terms.Write(entry.Index, entry.Term);
                    yield return entry;
                }
                else
                {
                    Damage.Add((Files[i], record.Offset, "a record holds no entry"));
                }
            }

            NoteStop(i);
        }
    }

    /// <summary>The checksum of a record covers its content, but not its type: whether they belong together must be seen from the content.</summary>
    private static bool FitsItsType(WalRecord record)
    {
        const int LastField = 3;
        if (record.Type == WalRecordType.Crc)
            return record.Data.IsEmpty;
        if (record.Type is not (WalRecordType.HardState or WalRecordType.Snapshot or WalRecordType.Metadata))
            return true;
        var cursor = new ByteCursor(record.Data.Span);
        while (cursor.TryField(out var field))
        {
            if (field.Number > LastField || (!field.Bytes.IsEmpty && record.Type != WalRecordType.Snapshot))
                return false;
        }

        return cursor.IsEmpty;
    }

    /// <summary>What a record that is no entry says about the log.</summary>
    private void Take(WalRecord record, string file)
    {
        const int Index = 1;
        const int Term = 2;
        if (record.Type == WalRecordType.Snapshot)
            TakeSnapshot(Number(record, Index), Number(record, Term));
        else if (record.Type == WalRecordType.HardState)
            TakeState(new WalState(Term: Number(record, 1), Vote: Number(record, 2), Commit: Number(record, 3), file, record.Offset));
    }

    private void TakeState(WalState state)
    {
        Committed = Math.Max(Committed, state.Commit);
        _hasState = true;
        OnState?.Invoke(state);
    }

    /// <summary>
    /// A node's own snapshot ends at an entry of its log. Another's goes beyond the log, or ends where the log holds an entry of another term: one that a
    /// leader left there which was cut off. A group may be founded with a snapshot of index 1.
    /// </summary>
    private void TakeSnapshot(ulong index, ulong term)
    {
        if (index == 0)
            return;
        var isFirst = Terms.Runs.Count == 0;
        _firstSnapshot = isFirst ? index : _firstSnapshot;
        _newestSnapshot = Math.Max(_newestSnapshot, index);
        var isInReleasedPart = Terms.Runs is [var start, var held, ..]
            && start.Last == _firstSnapshot && index > start.Last && index < held.First && term <= held.Term;
        var isOwn = Terms.At(index) == term || (!isFirst && index < Terms.Runs[0].First) || isInReleasedPart;
        HasSnapshotAboveCommit |= isOwn && _hasState && index > Committed;
        if (isOwn)
            return;
        Terms.Replace(index, term);
        Committed = Math.Max(Committed, index);
        if (!isFirst || index > 1)
            InstalledIndex = index;
    }

    private static ulong Number(WalRecord record, int number)
    {
        var cursor = new ByteCursor(record.Data.Span);
        while (cursor.TryField(out var field))
        {
            if (field.Number == number)
                return field.Value;
        }

        return 0;
    }

    /// <summary>A torn tail is what a crash leaves, but only at the end of the log: in an earlier segment it hides entries.</summary>
    private void NoteStop(int segment)
    {
        var stop = _segments[segment].Stop;
        Stops.Add((Files[segment], stop));
        if (stop.Reason == WalStopReason.Damaged || (stop.Reason == WalStopReason.TornTail && segment < _segments.Count - 1))
            Damage.Add((Files[segment], stop.Offset, stop.Detail));
    }
}
