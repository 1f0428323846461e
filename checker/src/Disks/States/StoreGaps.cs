using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Pebble;

namespace Elastickv.Jepsen.Checker.Disks.States;

/// <summary>Detects lost Pebble writes from gaps in the sequence numbers of its unflushed WALs.</summary>
internal static class StoreGaps
{
    /// <summary>Returns the half-open ranges of sequence numbers missing from Pebble's unflushed WALs.</summary>
    /// <exception cref="IOException">A log cannot be read.</exception>
    public static IEnumerable<(ulong First, ulong End)> Of(DiskImage image)
    {
        var next = 0UL;
        var flushed = PebbleFolder.FlushedLogs(image);
        foreach (var file in image.Files
            .Where(file =>
                Places.Of(file.KnownPath) == Place.Store && RowSources.IsPebbleLog(file) && !flushed.Contains(file))
            .OrderBy(file => file.Name, StringComparer.Ordinal))
        {
            foreach (var batch in new LogFile(file).Batches().Where(batch => batch.Count > 0))
            {
                if (next != 0 && batch[0].Sequence > next)
                    yield return (next, batch[0].Sequence);
                next = batch[^1].Sequence + 1;
            }
        }
    }
}
