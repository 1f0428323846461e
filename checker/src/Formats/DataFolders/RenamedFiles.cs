using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Pebble;
using Elastickv.Jepsen.Checker.Formats.Sqlite;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Formats.Wal;

namespace Elastickv.Jepsen.Checker.Formats.DataFolders;

/// <summary>
/// Finds a node's Raft log, store and snapshots under unknown names, and sets their <see cref="DiskFile.KnownPath"/>.
/// </summary>
/// <remarks>
/// A part is looked for only if it is absent under its known name. So a copy of the log never gets the log's late
/// cutover, and a scratch store never passes for the store.
/// </remarks>
internal static class RenamedFiles
{
    private const int IndexDigits = 16;

    /// <summary>Returns the same image if no name is new.</summary>
    public static DiskImage Recognize(DiskImage image)
    {
        var found = Move(image, Place.RaftLog, DataPaths.Wal, IsSegment);
        if (!Places.Has(found, Place.RaftLog))
            return image;
        found = Move(found, Place.Store, DataPaths.Store, IsOfStore);
        found = Move(found, Place.Snapshots, DataPaths.Snapshots, file => ReadIndex(file) is not null);
        var files = found.Files.Select(NameSnapshot).ToList();
        return files.SequenceEqual(image.Files) ? image : image with { Files = [.. files] };
    }

    /// <summary>Gives its known name to the folder that has such files, or in each group to the shortest one.</summary>
    private static DiskImage Move(DiskImage image, Place place, string name, Func<DiskFile, bool> isOne)
    {
        if (Places.Has(image, place))
            return image;
        var folders = image.Files
            .Where(file => Places.Of(file.KnownPath) is Place.Other or Place.NodeLog)
            .Where(file => !Places.IsInScratchStore(file.Path) && Holds(file, isOne))
            .Select(ListedPaths.FolderOf)
            .Where(folder => folder != "" && (place == Place.RaftLog || IsBesideLog(folder)))
            .GroupBy(folder => Places.GroupOf($"{folder}/"), (_, same) => same.MinBy(folder => folder.Length)!)
            .ToList();
        return folders.Count == 0 ? image : image with { Files = [.. image.Files.Select(Rename)] };

        DiskFile Rename(DiskFile file) => ListedPaths.FolderOf(file) is var folder && folders.Contains(folder)
            ? file with { KnownPath = ParentOf(folder) + name + file.Path[folder.Length..] }
            : file;

        bool IsBesideLog(string folder) => image.Files.Any(file =>
            Places.Of(file.KnownPath) == Place.RaftLog && ParentOf(ListedPaths.FolderOf(file)) == ParentOf(folder));
    }

    private static string ParentOf(string path) => path[..(path.LastIndexOf('/') + 1)];

    private static bool Holds(DiskFile file, Func<DiskFile, bool> isOne)
    {
        try
        {
            return isOne(file);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            // The search for values reports a file that cannot be read.
            return false;
        }
    }

    private static bool IsSegment(DiskFile file) =>
        file.Name.EndsWith(DataPaths.SegmentExtension, StringComparison.Ordinal)
        && new WalSegment(file).Records().FirstOrDefault() is { Intact: true, Type: WalRecordType.Crc };

    private static bool IsOfStore(DiskFile file) =>
        RowSources.IsPebbleLog(file) || TableFile.IsTable(file) || SqlitePages.IsDatabase(file);

    /// <summary>Returns the digits of a name that is a Raft index with an extension, as a snapshot's is.</summary>
    private static string? ReadIndex(DiskFile file) =>
        file.Name.Split('.') is [{ Length: IndexDigits } stem, not "tmp"] && stem.All(char.IsAsciiHexDigitLower)
            ? stem
            : null;

    private static DiskFile NameSnapshot(DiskFile file) =>
        !file.Name.EndsWith(DataPaths.SnapshotExtension, StringComparison.Ordinal)
        && Places.Of(file.KnownPath) == Place.Snapshots && ReadIndex(file) is { } index
            ? file with { KnownPath = ParentOf(file.KnownPath) + index + DataPaths.SnapshotExtension }
            : file;
}
