using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Formats.Wal;

namespace Elastickv.Jepsen.Checker.Disks.Audits;

/// <summary>Recognizes the disks of a cluster that was restored from a snapshot, and so has a log of its own.</summary>
internal static class RestoredClusters
{
    private const string FirstSegment = $"0000000000000000-0000000000000000{DataPaths.SegmentExtension}";
    private const int ComparedEntries = 256;

    /// <summary>For each disk, the index of the snapshot that its cluster was restored from, or 0.</summary>
    public static IReadOnlyList<ulong> FindIndexes(IReadOnlyList<DiskImage> disks)
    {
        var indexes = disks.Select(ReadRestoreIndex).ToArray();
        var others = disks.Where((_, i) => indexes[i] == 0).ToList();

        // A member that joined by snapshot just before an election begins in the same way, but its log does not fork.
        var joined = indexes.Where((index, i) => index > 0 && others.Exists(other => Agree(disks[i], other)))
            .ToHashSet();
        return [.. indexes.Select(index => joined.Contains(index) ? 0 : index)];
    }

    /// <summary>
    /// Returns the index of the snapshot that the node was restored from, or 0. A restored log begins with a snapshot
    /// and no vote, and its first entry has a higher term.
    /// </summary>
    private static ulong ReadRestoreIndex(DiskImage image)
    {
        WalState? first = null;
        var log = new WalLog(image) { OnState = state => first ??= state };
        if (log.Files is not [{ Name: FirstSegment }, ..])
            return 0;
        WalEntry? entry = null;
        DiskWalk.Guard(image, new AuditNotes(), DataPaths.Wal, () => entry = log.Entries().FirstOrDefault());
        if (log.FirstSnapshot <= 1 || first is not { Vote: 0 } founding || founding.Commit != log.FirstSnapshot)
            return 0;
        return entry?.Term > founding.Term ? log.FirstSnapshot : 0;
    }

    /// <summary>Checks whether the last committed entries of two logs overlap and are equal wherever they do.</summary>
    private static bool Agree(DiskImage one, DiskImage other)
    {
        var (mine, theirs) = (ReadTail(one), ReadTail(other));
        var common = mine.Keys.Where(theirs.ContainsKey).ToList();
        return common.Count > 0 && common.TrueForAll(index => mine[index] == theirs[index]);
    }

    private static Dictionary<ulong, (ulong Term, UInt128 Digest)> ReadTail(DiskImage image)
    {
        var committed = DiskWalk.Entries(image, new AuditNotes(), _ => { }).Committed;
        var tail = new Dictionary<ulong, (ulong Term, UInt128 Digest)>();
        DiskWalk.Entries(image, new AuditNotes(), entry =>
        {
            if (entry.Index <= committed && committed - entry.Index < ComparedEntries && !entry.Data.IsEmpty)
                tail[entry.Index] = (entry.Term, RowDigest.Of(entry.Data.Span));
        });
        return tail;
    }
}
