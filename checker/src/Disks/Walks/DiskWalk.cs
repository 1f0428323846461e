using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Formats.Wal;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Disks.Walks;

/// <summary>
/// Iterates over a disk image's rows and log entries, turning read errors into inconclusive findings.
/// </summary>
internal static class DiskWalk
{
    /// <summary>Visits every store or snapshot file of an image that contains rows.</summary>
    /// <returns>False if reading failed, so that a source was not visited to its end.</returns>
    public static bool Rows(DiskImage image, AuditNotes notes, Action<RowSource> visit)
    {
        var areRead = true;
        var areFound = Guard(image, notes, DataPaths.Store, () =>
        {
            foreach (var source in RowSources.Of(image))
            {
                notes.Count("row-files");
                areRead &= Guard(image, notes, source.File.Path, () => notes.Provisionally(() => visit(source), source.IsIntact));
                notes.Unreadable(image, source.File.Path, source.Damage);
            }
        });
        return areFound && areRead;
    }

    /// <returns>The fully read log.</returns>
    public static WalLog Entries(DiskImage image, AuditNotes notes, Action<WalEntry> visit) => Entries(image, notes, (_, entry) => visit(entry));

    /// <summary>Visits every Raft log entry, together with the log's state at that point.</summary>
    public static WalLog Entries(DiskImage image, AuditNotes notes, Action<WalLog, WalEntry> visit)
    {
        var log = new WalLog(image);
        notes.Count("wal-files", log.Files.Count);
        Guard(image, notes, DataPaths.Wal, () =>
        {
            foreach (var entry in log.Entries())
                visit(log, entry);
        });
        foreach (var (file, offset, reason) in log.Damage)
            notes.Unreadable(image, file.Path, [(offset, reason)]);
        return log;
    }

    /// <summary>
    /// Runs a read and records any I/O or format error as an inconclusive finding. Returns whether it succeeded.
    /// </summary>
    public static bool Guard(DiskImage image, AuditNotes notes, string file, Action read)
    {
        try
        {
            read();
            return true;
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or InvalidDataException)
        {
            notes.Doubt(new Finding(EvidenceKinds.Unreadable, $"{file} of {image.Node} cannot be read: {exception.Message}") { Node = image.Node, Capture = image.Label, File = file });
            return false;
        }
    }
}
