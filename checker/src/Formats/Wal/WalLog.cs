using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Checker.Formats.Wal;

/// <summary>Replays the etcd WAL segments of one disk image in order.</summary>
internal sealed class WalLog
{
    private readonly List<WalSegment> _segments;
    private ulong _firstSnapshot;
    private ulong _newestSnapshot;

    public WalLog(DiskImage image)
    {
        Files = [.. image.Files
            .Where(file => file.KnownPath.Contains($"/{DataPaths.Wal}/", StringComparison.Ordinal)
                || file.KnownPath.StartsWith($"{DataPaths.Wal}/", StringComparison.Ordinal))
            .Where(file => file.KnownName.EndsWith(DataPaths.SegmentExtension, StringComparison.Ordinal))
            .OrderBy(file => file.KnownPath, StringComparer.Ordinal)];
        _segments = [.. Files.Select(file => new WalSegment(file))];
    }

    public IReadOnlyList<DiskFile> Files { get; }

    /// <summary>The corrupt or unparsable records, and the places where a segment became unreadable.</summary>
    public List<(DiskFile File, long Offset, string Reason)> Damage { get; } = [];

    /// <summary>How each segment that was read ended.</summary>
    public List<(DiskFile File, WalStop Stop)> Stops { get; } = [];

    /// <summary>
    /// Whether the node installed a snapshot from another node, in the part that <see cref="Entries"/> has read.
    /// </summary>
    public bool InstalledSnapshot => InstalledIndex > 0;

    /// <summary>
    /// The index of the last snapshot that replaced the log, or 0, in the part that <see cref="Entries"/> has read.
    /// </summary>
    internal ulong InstalledIndex { get; private set; }

    /// <summary>The highest snapshot index in the part that <see cref="Entries"/> has read.</summary>
    internal ulong NewestSnapshot => _newestSnapshot;

    /// <summary>The index of the snapshot that precedes all entries, or 0.</summary>
    internal ulong FirstSnapshot => _firstSnapshot;

    /// <summary>The highest commit index in the part that <see cref="Entries"/> has read.</summary>
    internal ulong Committed { get; private set; }

    /// <summary>A callback for each hard state that <see cref="Entries"/> encounters.</summary>
    internal Action<WalState>? OnState { get; init; }

    /// <summary>The term at each log index, in the part that <see cref="Entries"/> has read.</summary>
    internal LogTerms Terms { get; } = new();

    /// <summary>
    /// Returns the gaps in the log indexes that <see cref="Entries"/> has read so far. Ignores a gap right after the
    /// first snapshot if a later snapshot covers it, since compaction deleted those segments.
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
    /// Enumerates all entries in the WAL, including overwritten ones. Records with bad checksums are reported as damage
    /// instead.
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
                    yield return Files[i].UnknownFormat is null ? entry : entry with { HasUnknownPayload = true };
                }
                else
                {
                    Damage.Add((Files[i], record.Offset, "a record holds no entry"));
                }
            }

            NoteStop(i);
        }
    }

    /// <summary>Checks that a record's content matches its type, which the checksum does not cover.</summary>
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

    /// <summary>Applies a snapshot or hard state record to the replay state.</summary>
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
        OnState?.Invoke(state);
    }

    /// <summary>
    /// Applies a snapshot record. A snapshot beyond the log's end or with a conflicting term came from a leader, and
    /// replaces the log. The bootstrap snapshot at index 1 does not count as installed.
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

    /// <summary>
    /// Records how a segment ended. A torn tail is normal in the last segment, but damage in any other.
    /// </summary>
    private void NoteStop(int segment)
    {
        var stop = _segments[segment].Stop;
        Stops.Add((Files[segment], stop));
        if (stop.Reason == WalStopReason.Damaged || (stop.Reason == WalStopReason.TornTail && segment < _segments.Count - 1))
            Damage.Add((Files[segment], stop.Offset, stop.Detail));
    }
}
