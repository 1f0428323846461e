using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Pebble;
using Elastickv.Jepsen.Checker.Formats.Snapshots;
using Elastickv.Jepsen.Checker.Formats.Sqlite;

namespace Elastickv.Jepsen.Checker.Formats.DataFolders;

/// <summary>Finds everything in an image that holds rows: snapshots, the reference node's database, Pebble's tables and logs.</summary>
internal static class RowSources
{
    private const string WalSuffix = "-wal";

    /// <summary>Lists the sources whose rows have a known format.</summary>
    /// <exception cref="IOException">A file of the store cannot be opened.</exception>
    public static IEnumerable<RowSource> Of(DiskImage image) =>
        All(image).Where(source => source.File.UnknownFormat is null);

    /// <summary>Checks whether the readers have failed their control for a place on any of the disks.</summary>
    /// <param name="place">By default the store, or the snapshots if the disks have no store.</param>
    public static bool AreUnknown(IReadOnlyList<DiskImage> disks, Place? place = null)
    {
        place ??= disks.Any(image => Places.Has(image, Place.Store)) ? Place.Store : Place.Snapshots;
        return disks.SelectMany(image => image.Files)
            .Any(file => file.UnknownFormat is not null && Places.Of(file.KnownPath) == place);
    }

    /// <exception cref="IOException">A file of the store cannot be opened.</exception>
    public static IEnumerable<RowSource> All(DiskImage image)
    {
        foreach (var file in image.Files.Where(file => Places.Of(file.KnownPath) is Place.Store or Place.Snapshots))
        {
            if (PebbleFolder.IsUnfinished(image, file))
                continue;
            if (SnapshotFile.IndexOf(file) is not null)
                yield return new SnapshotRows(image, file);
            else if (IsPebbleLog(file) || TableFile.IsTable(file))
                yield return new PebbleRows(image, file);
            else if (SqlitePages.IsDatabase(file))
                yield return new SqliteRows(image, file, SqliteWalOf(image, file));
        }
    }

    public static DiskFile? SqliteWalOf(DiskImage image, DiskFile database) =>
        image.Files.FirstOrDefault(other => other.Path == database.Path + WalSuffix);

    /// <summary>Checks whether a file is named like a Pebble WAL, such as <c>000004.log</c>.</summary>
    public static bool IsPebbleLog(DiskFile file) =>
        file.Name.Length > 4 && file.Name.EndsWith(".log", StringComparison.Ordinal) && file.Name.AsSpan(0, file.Name.Length - 4).ContainsAnyExceptInRange('0', '9') is false;
}
