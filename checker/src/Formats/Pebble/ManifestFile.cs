using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Formats.Images;

namespace Elastickv.Jepsen.Checker.Formats.Pebble;

/// <summary>
/// Reads a manifest of Pebble (<c>fsm.db/MANIFEST-NNNNNN</c>): a log of edits, each of tagged fields, which add tables to the store and take them away
/// (cockroachdb/pebble, internal/manifest/version_edit.go).
/// </summary>
internal sealed class ManifestFile
{
    private const ulong EndOfTable = 1;

    /// <summary>The tag bit of custom table fields that a reader must not ignore.</summary>
    private const ulong MustBeKnown = 1 << 6;

    private enum Tag : ulong
    {
        Comparer = 1,
        LogNumber = 2,
        NextNumber = 3,
        LastSequence = 4,
        CompactPointer = 5,
        DeletedTable = 6,
        PreviousLogNumber = 9,
        NewTable = 103,
    }

    private ManifestFile()
    {
    }

    /// <summary>The file numbers of the store's live SSTables.</summary>
    public SortedSet<ulong> Tables { get; } = [];

    /// <summary>The lowest unflushed WAL number. The store always has a WAL with this number or higher.</summary>
    public ulong FirstLog { get; private set; }

    /// <summary>Parses a manifest. Returns null if it is damaged or has unsupported fields.</summary>
    /// <exception cref="IOException">The file cannot be read.</exception>
    public static ManifestFile? Read(DiskFile file)
    {
        var manifest = new ManifestFile();
        var log = new LogFile(file);
        foreach (var (_, edit) in log.Records())
        {
            var cursor = new ByteCursor(edit);
            while (!cursor.IsEmpty)
            {
                if (!manifest.TryApply(ref cursor))
                    return null;
            }
        }

        return log.Damage.Count == 0 ? manifest : null;
    }

    /// <summary>
    /// Reads <see cref="FirstLog"/> even from a manifest with unsupported fields, since it precedes them in each edit.
    /// </summary>
    /// <exception cref="IOException">The file cannot be read.</exception>
    public static ulong FirstLogOf(DiskFile file)
    {
        var manifest = new ManifestFile();
        foreach (var (_, edit) in new LogFile(file).Records())
        {
            var cursor = new ByteCursor(edit);
            while (manifest.TryApply(ref cursor))
                continue;
        }

        return manifest.FirstLog;
    }

    /// <summary>Checks whether a manifest has damaged records or none. Even a new store's manifest has one.</summary>
    /// <exception cref="IOException">The file cannot be read.</exception>
    public static bool IsDamaged(DiskFile file)
    {
        var log = new LogFile(file);
        var edits = log.Records().ToList();
        return edits.Count == 0 || log.Damage.Count > 0;
    }

    private bool TryApply(ref ByteCursor cursor)
    {
        if (!cursor.TryVarint(out var tag))
            return false;
        switch ((Tag)tag)
        {
            case Tag.Comparer:
                return cursor.TryPrefixed(out _);
            case Tag.LogNumber:
                if (!cursor.TryVarint(out var log))
                    return false;
                FirstLog = log;
                return true;
            case Tag.NextNumber or Tag.LastSequence or Tag.PreviousLogNumber:
                return cursor.TryVarint(out _);
            case Tag.CompactPointer:
                return cursor.TryVarint(out _) && cursor.TryPrefixed(out _);
            case Tag.DeletedTable:
                if (!cursor.TryVarint(out _) || !cursor.TryVarint(out var deleted))
                    return false;
                Tables.Remove(deleted);
                return true;
            case Tag.NewTable:
                return TryTable(ref cursor);
            default:
                return false;
        }
    }

    /// <summary>
    /// Parses a new-table edit: level, number, size, key bounds, sequence bounds and a terminated list of custom
    /// fields.
    /// </summary>
    private bool TryTable(ref ByteCursor cursor)
    {
        if (!cursor.TryVarint(out _) || !cursor.TryVarint(out var number) || !cursor.TryVarint(out _) || !cursor.TryPrefixed(out _) || !cursor.TryPrefixed(out _)
            || !cursor.TryVarint(out _) || !cursor.TryVarint(out _))
        {
            return false;
        }

        Tables.Add(number);
        while (cursor.TryVarint(out var tag))
        {
            if (tag == EndOfTable)
                return true;
            if ((tag & MustBeKnown) != 0 || !cursor.TryPrefixed(out _))
                return false;
        }

        return false;
    }
}
