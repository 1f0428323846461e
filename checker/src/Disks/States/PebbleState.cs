using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Disks.States;

/// <summary>
/// A Pebble store put together from all its tables and logs: the operation with the highest sequence number of a key wins. Tables that
/// a manifest no longer names do no harm, because what replaced them has higher numbers or the same rows.
/// </summary>
internal static class PebbleState
{
    /// <summary>Larger stores are not put together.</summary>
    public const int MaximumRows = 2_000_000;

    private static readonly Comparer<ReadOnlyMemory<byte>> ByBytes =
        Comparer<ReadOnlyMemory<byte>>.Create((one, other) => one.Span.SequenceCompareTo(other.Span));

    /// <summary>The rows in the order of their keys; null when there is no Pebble store, it is too large, or a part of it is damaged: then what it lacks is not known.</summary>
    public static IReadOnlyList<StoredRow>? Of(DiskImage image, AuditNotes notes)
    {
        var rows = new SortedDictionary<ReadOnlyMemory<byte>, (ulong Sequence, StoredRow? Row)>(ByBytes);
        var isPart = false;

        // A compaction may set the sequence numbers in a table to 0, so what a flushed log still holds would seem newer.
        HashSet<DiskFile> flushed = [];
        DiskWalk.Guard(
            image,
            notes,
            "fsm.db",
            () => flushed = PebbleFolder.MissingContent(image).Any() ? [] : PebbleFolder.FlushedLogs(image));
        var isRead = DiskWalk.Rows(image, notes, source =>
        {
            if (source is PebbleRows pebble && !flushed.Contains(source.File))
                isPart |= !TryMerge(pebble, rows) || pebble.Damage.Any();
        });
        if (rows.Count == MaximumRows && isPart)
        {
            var message = $"the store of {image.Node} has more than {MaximumRows} rows, so it was not checked as a whole";
            notes.Doubt(new Finding(EvidenceKinds.TooManyRows, message) { Node = image.Node, Capture = image.Label });
        }

        return rows.Count == 0 || isPart || !isRead ? null : [.. rows.Values.Where(entry => entry.Row is not null).Select(entry => entry.Row!)];
    }

    private static bool TryMerge(PebbleRows source, SortedDictionary<ReadOnlyMemory<byte>, (ulong Sequence, StoredRow? Row)> rows)
    {
        foreach (var operation in source.Operations())
        {
            if (rows.TryGetValue(operation.Key, out var known) && known.Sequence > operation.Sequence)
                continue;
            if (rows.Count == MaximumRows)
                return false;
            rows[operation.Key] = (operation.Sequence, operation.IsSet ? PebbleRows.RowOf(operation) : null);
        }

        return true;
    }
}
