using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Pebble;
using Elastickv.Jepsen.Checker.Formats.Sqlite;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Formats.Wal;

namespace Elastickv.Jepsen.Checker.Formats.DataFolders;

/// <summary>
/// Finds a node's Raft groups, logs, stores and snapshots under unknown names, and sets their
/// <see cref="DiskFile.KnownPath"/>.
/// </summary>
/// <remarks>
/// A part is looked for only if it is absent under its known name. So a copy of the log never gets the log's late
/// cutover, and a scratch store never passes for the store.
/// </remarks>
internal static partial class RenamedFiles
{
    private const int IndexDigits = 16;

    /// <summary>Returns the same image if no name is new.</summary>
    public static DiskImage Recognize(DiskImage image)
    {
        var found = Move(NameGroups(NameSegments(image)), Place.RaftLog, DataPaths.Wal, IsSegment);
        if (!Places.Has(found, Place.RaftLog))
            return image;
        found = Move(found, Place.Store, DataPaths.Store, IsOfStore);
        found = Move(found, Place.Snapshots, DataPaths.Snapshots, file => ReadIndex(file) is not null);
        found = Rename(found, NameSnapshot);
        return found.Files.SequenceEqual(image.Files) ? image : found;
    }

    /// <summary>If no segment has a known name, numbers those that their content shows, in each folder.</summary>
    private static DiskImage NameSegments(DiskImage image)
    {
        if (image.Files.Any(file => HasSegmentName(file) && !file.Name.EndsWith(".tmp", StringComparison.Ordinal)))
            return image;
        var names = image.Files
            .Where(file => Places.Of(file.Path) is Place.Other or Place.NodeLog && Holds(file, BeginsLikeSegment))
            .OrderBy(file => file.Name.Length).ThenBy(file => file.Name, StringComparer.Ordinal)
            .GroupBy(FolderOf, StringComparer.Ordinal).SelectMany(segments => segments.Index())
            .ToDictionary(one => one.Item, one => $"{one.Index:x16}-{0:x16}{DataPaths.SegmentExtension}");
        return Rename(image, file => names.TryGetValue(file, out var name) ? ParentOf(file.Path) + name : null);
    }

    /// <summary>Takes folders that each have a log, and whose names differ only in a number, for groups.</summary>
    private static DiskImage NameGroups(DiskImage image)
    {
        var folders = image.Files.Where(HasSegmentName).Select(file => ParentOf(FolderOf(file)))
            .Distinct(StringComparer.Ordinal).Select(folder => NumberedFolder().Match(folder)).ToList();
        var groups = folders.FindAll(folder => folder.Success);
        if (groups.Count < 2 || image.Files.Any(file => Places.GroupOf(file.Path) is not null)
            || groups.DistinctBy(folder => folder.Groups["stem"].Value, StringComparer.Ordinal).Skip(1).Any())
            return image;
        return Rename(image, file =>
            groups.Find(folder => file.Path.StartsWith(folder.Value, StringComparison.Ordinal)) is { } own
                ? ParentOf(own.Groups["stem"].Value) + DataPaths.GroupPrefix + file.KnownPath[own.Groups["id"].Index..]
                : null);
    }

    /// <summary>Gives its known name to the folder that has such files, or in each group to the shortest one.</summary>
    private static DiskImage Move(DiskImage image, Place place, string name, Func<DiskFile, bool> isOne)
    {
        if (Places.Has(image, place))
            return image;
        var folders = image.Files
            .Where(file => Places.Of(file.KnownPath) is Place.Other or Place.NodeLog)
            .Where(file => !Places.IsInScratchStore(file.Path) && Holds(file, isOne))
            .Select(FolderOf)
            .Where(folder => folder != "" && (place == Place.RaftLog || IsBesideLog(folder)))
            .GroupBy(folder => Places.GroupOf($"{folder}/"), (_, same) => same.MinBy(folder => folder.Length)!)
            .ToList();
        return Rename(image, file => FolderOf(file) is var folder && folders.Contains(folder)
            ? ParentOf(folder) + name + file.KnownPath[folder.Length..]
            : null);

        bool IsBesideLog(string folder) => image.Files.Any(file =>
            Places.Of(file.KnownPath) == Place.RaftLog && ParentOf(FolderOf(file)) == ParentOf(folder));
    }

    /// <param name="name">Returns a file's known path, or null to leave it as it is.</param>
    private static DiskImage Rename(DiskImage image, Func<DiskFile, string?> name) => image with
    {
        Files = [.. image.Files.Select(file => name(file) is { } path ? file with { KnownPath = path } : file)],
    };

    private static string FolderOf(DiskFile file) => ParentOf(file.KnownPath).TrimEnd('/');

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

    private static bool HasSegmentName(DiskFile file) =>
        Places.Of($"{DataPaths.Wal}/{file.KnownName}") == Place.RaftLog;

    private static bool IsSegment(DiskFile file) =>
        file.KnownName.EndsWith(DataPaths.SegmentExtension, StringComparison.Ordinal) && BeginsLikeSegment(file);

    private static bool BeginsLikeSegment(DiskFile file) =>
        new WalSegment(file).Records().FirstOrDefault() is { Intact: true, Type: WalRecordType.Crc };

    private static bool IsOfStore(DiskFile file) =>
        RowSources.IsPebbleLog(file) || TableFile.IsTable(file) || SqlitePages.IsDatabase(file);

    /// <summary>Returns the digits of a name that is a Raft index with an extension, as a snapshot's is.</summary>
    private static string? ReadIndex(DiskFile file) =>
        file.Name.Split('.') is [{ Length: IndexDigits } stem, not "tmp"] && stem.All(char.IsAsciiHexDigitLower)
            ? stem
            : null;

    private static string? NameSnapshot(DiskFile file) =>
        !file.Name.EndsWith(DataPaths.SnapshotExtension, StringComparison.Ordinal)
        && Places.Of(file.KnownPath) == Place.Snapshots && ReadIndex(file) is { } index
            ? ParentOf(file.KnownPath) + index + DataPaths.SnapshotExtension
            : null;

    /// <summary>Leaves out names such as <c>n1</c>, which are those of members that the node has been.</summary>
    [GeneratedRegex(
        "^(?<stem>(.*/)?(?!n[0-9])[^/0-9]*)(?<id>[0-9]{1,18})/$",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 10_000)]
    private static partial Regex NumberedFolder();
}
