using System.Globalization;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Pebble;
using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Checker.Formats.DataFolders;

/// <summary>
/// Checks a Pebble store's files against its manifest, which is named by an empty file
/// <c>marker.manifest.NUMBER.MANIFEST-NUMBER</c>.
/// </summary>
internal static class PebbleFolder
{
    private const string Marker = "marker.manifest.";
    private const string FormatMarker = "marker.format-version.";
    private const string Manifest = "MANIFEST-";
    private const string Settings = "OPTIONS-";

    private static readonly string[] Markers = [Marker, FormatMarker];

    /// <summary>
    /// Describes the manifest, options and marker files missing from a Pebble store. Returns nothing for other stores.
    /// </summary>
    public static IEnumerable<string> Missing(DiskImage image)
    {
        var files = FilesOf(image);
        if (!files.Exists(file => RowSources.IsPebbleLog(file) || file.Name.EndsWith(".sst", StringComparison.Ordinal)))
            yield break;
        var named = ManifestOf(files);
        if (!files.Exists(file => named is null ? file.Name.StartsWith(Manifest, StringComparison.Ordinal) : file.Name == named))
            yield return $"the manifest of its store (fsm.db/{named ?? Manifest + "…"})";
        if (!files.Exists(IsOptions))
            yield return $"the options file of its store (fsm.db/{Settings}…)";
        foreach (var marker in Markers.Where(marker => !files.Exists(file => file.Name.StartsWith(marker, StringComparison.Ordinal))))
            yield return $"a marker file of its store (fsm.db/{marker}…)";
    }

    /// <summary>
    /// Describes the tables and WAL that the manifest requires but the image lacks. Returns nothing if the manifest is
    /// damaged or unsupported.
    /// </summary>
    /// <exception cref="IOException">The manifest cannot be read.</exception>
    public static IEnumerable<string> MissingContent(DiskImage image)
    {
        foreach (var table in MissingTables(image))
            yield return table;
        var files = FilesOf(image);
        if (ReadManifest(files) is not { } manifest)
            yield break;
        if (manifest.FirstLog > 0 && !files.Exists(held => RowSources.IsPebbleLog(held) && string.CompareOrdinal(held.Name, $"{manifest.FirstLog:d6}") >= 0))
            yield return $"the write-ahead log of its store, numbered {manifest.FirstLog:d6} or higher";
    }

    /// <summary>
    /// Describes the tables that the manifest lists but the image lacks. Pebble writes tables before listing them.
    /// </summary>
    /// <exception cref="IOException">The manifest cannot be read.</exception>
    public static IEnumerable<string> MissingTables(DiskImage image)
    {
        var files = FilesOf(image);
        return (ReadManifest(files)?.Tables ?? []).Select(table => $"{table:d6}.sst")
            .Except(files.Select(file => file.Name), StringComparer.Ordinal)
            .Select(name => $"the table {name}, which the manifest of its store lists");
    }

    /// <summary>
    /// Returns the marker file and version if the store has an unsupported format major version; otherwise null.
    /// </summary>
    public static (DiskFile Marker, int Version)? UnknownFormat(DiskImage image)
    {
        foreach (var file in FilesOf(image).Where(file => file.Name.StartsWith(FormatMarker, StringComparison.Ordinal)))
        {
            if (int.TryParse(file.Name.AsSpan(file.Name.LastIndexOf('.') + 1), CultureInfo.InvariantCulture, out var version)
                && version > Versions.FindNewest(Versions.Pebble) && Versions.Find(Versions.Pebble, version) is null)
                return (file, version);
        }

        return null;
    }

    /// <summary>
    /// Returns the WALs that are fully flushed to tables. Pebble keeps some for recycling, under their old or a new
    /// name.
    /// </summary>
    /// <exception cref="IOException">The manifest or a log cannot be read.</exception>
    public static HashSet<DiskFile> FlushedLogs(DiskImage image)
    {
        var files = FilesOf(image);
        var name = ManifestOf(files);
        var first = files.Find(file => file.Name == name) is { } manifest ? ManifestFile.FirstLogOf(manifest) : 0;
        return first == 0 ? [] : [.. files.Where(file => RowSources.IsPebbleLog(file) && LogFile.NumberOf(file) < first)];
    }

    /// <summary>Whether a file is a table that the manifest beside it does not list.</summary>
    /// <exception cref="IOException">The manifest cannot be read.</exception>
    public static bool IsOutside(DiskImage image, DiskFile file)
    {
        if (file.Name.Split('.') is not [var stem, "sst"]
            || !ulong.TryParse(stem, NumberStyles.None, CultureInfo.InvariantCulture, out var number))
            return false;
        var folder = ListedPaths.FolderOf(file);
        var listed = Derived.From(image, folder, () =>
        {
            var files = image.Files.Where(other => ListedPaths.FolderOf(other) == folder).ToList();
            var name = ManifestOf(files);
            return Tuple.Create(files.Find(one => one.Name == name) is { } manifest && !ManifestFile.IsDamaged(manifest)
                ? ManifestFile.Read(manifest)
                : null);
        });
        return listed.Item1?.Tables.Contains(number) == false;
    }

    /// <summary>
    /// Checks whether a table legitimately lacks a footer, because it is in a temporary store or not yet in the
    /// manifest.
    /// </summary>
    /// <exception cref="IOException">A file cannot be read.</exception>
    public static bool IsUnfinished(DiskImage image, DiskFile file) =>
        (Places.IsInScratchStore(file.Path) || IsOutside(image, file))
        && TableFile.IsTable(file) && UnfinishedTable.Is(file);

    public static bool IsOptions(DiskFile file) => file.Name.StartsWith(Settings, StringComparison.Ordinal);

    /// <summary>Checks whether a file is a store manifest that fails to parse.</summary>
    /// <exception cref="IOException">The file cannot be read.</exception>
    public static bool IsDamaged(DiskFile file) =>
        file.Name.StartsWith(Manifest, StringComparison.Ordinal) && Places.Of(file.KnownPath) == Place.Store
        && ManifestFile.IsDamaged(file);

    private static List<DiskFile> FilesOf(DiskImage image) =>
        [.. image.Files.Where(file => Places.Of(file.KnownPath) == Place.Store)];

    /// <summary>Returns the name of the current manifest according to the marker files, or null.</summary>
    private static string? ManifestOf(List<DiskFile> files) =>
        files.Where(file => file.Name.StartsWith(Marker, StringComparison.Ordinal)).Select(file => file.Name[(file.Name.LastIndexOf('.') + 1)..]).Order(StringComparer.Ordinal).LastOrDefault();

    private static ManifestFile? ReadManifest(List<DiskFile> files) =>
        ManifestOf(files) is { } name && files.Find(file => file.Name == name) is { } manifest
            ? ManifestFile.Read(manifest)
            : null;
}
