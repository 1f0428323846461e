using System.IO.Enumeration;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Checker.Formats.DataFolders;

/// <summary>
/// Looks up files and stores in the format inventory, whose names are path suffixes with <c>*</c> wildcards.
/// </summary>
internal static partial class ListedPaths
{
    /// <summary>
    /// Returns the first inventory entry that matches a path, or null. Built-in entries take precedence over a
    /// project's.
    /// </summary>
    public static InventoryLine? Find(Topic topic, string path) => Inventory.Current.Lines.FirstOrDefault(line =>
        line.Topic == topic
        && line.Names.Any(name => FileSystemName.MatchesSimpleExpression($"*/{name}", $"/{path}", ignoreCase: false)));

    public static string FolderOf(DiskFile file) => file.Path[..Math.Max(0, file.Path.LastIndexOf('/'))];

    /// <summary>The folder of a Pebble log or table; null for any other file.</summary>
    public static string? StoreOf(DiskFile file) =>
        RowSources.IsPebbleLog(file) || file.Name.EndsWith(".sst", StringComparison.Ordinal) ? FolderOf(file) : null;

    /// <summary>
    /// Converts a captured path to a wildcard pattern that is the same for every node and run. Returns null outside the
    /// node's own folders.
    /// </summary>
    public static string? Generalize(DiskImage image, string path)
    {
        // The copy of an audit has any name, so its folder is the one that holds the log's.
        var length = OwnFolder().Match(path) is { Success: true } folder ? folder.Length : image.Files
            .Where(file => Places.Of(path) != Place.NodeLog && Places.Of(file.KnownPath) == Place.RaftLog)
            .Select(file => file.Path[..(FolderOf(file).LastIndexOf('/') + 1)])
            .FirstOrDefault(root => path.StartsWith(root, StringComparison.Ordinal))?.Length;
        return length is { } start ? Numbers().Replace(path[start..], "*") : null;
    }

    [GeneratedRegex(
        "^(data/(n[0-9][^/]*/)?(group-[0-9]+/)?|(?=encryption/))",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 10_000)]
    private static partial Regex OwnFolder();

    [GeneratedRegex("[0-9a-f]{8,}|[0-9]+", RegexOptions.None, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex Numbers();
}
