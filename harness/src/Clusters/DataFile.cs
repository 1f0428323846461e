using System.Globalization;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Harness.Clusters;

/// <summary>A file below a node's <c>--raftDataDir</c>.</summary>
/// <param name="Path">Relative to that folder, with <c>/</c>.</param>
/// <param name="Length">In bytes.</param>
internal sealed partial record DataFile(string Path, long Length)
{
    /// <summary>The argument of <c>find -printf</c> whose output <see cref="Parse"/> reads.</summary>
    internal const string FindFormat = @"%s %P\n";

    /// <summary>
    /// Returns the index of the default group's newest snapshot on a node's disk, or 0 if there is none.
    /// </summary>
    internal static async Task<ulong> FindSnapshotIndexAsync(INode node, CancellationToken cancellationToken) =>
        FindSnapshotIndex(await node.ListDataFilesAsync(cancellationToken));

    internal static ulong FindSnapshotIndex(IEnumerable<DataFile> files) => files
        .Select(file => SnapshotName().Match(file.Path).Groups["index"])
        .Where(index => index.Success)
        .Select(index => ulong.Parse(index.Value, NumberStyles.HexNumber, CultureInfo.InvariantCulture))
        .DefaultIfEmpty()
        .Max();

    /// <summary>
    /// Parses <c>find</c> output in <c>FindFormat</c>. Skips other lines, such as errors about files deleted during the
    /// listing.
    /// </summary>
    internal static IEnumerable<DataFile> Parse(string listing)
    {
        foreach (var line in listing.Split('\n', StringSplitOptions.TrimEntries))
        {
            if (line.Split(' ', 2) is [var size, var path]
                && long.TryParse(size, CultureInfo.InvariantCulture, out var length))
            {
                yield return new DataFile(path, length);
            }
        }
    }

    /// <summary>Lists a folder recursively, skipping files that a running node deletes meanwhile.</summary>
    internal static IEnumerable<DataFile> List(string folder) =>
        from path in Directory.EnumerateFiles(folder, "*", SearchOption.AllDirectories)
        let file = new FileInfo(path)
        where file.Exists
        select new DataFile(System.IO.Path.GetRelativePath(folder, path), file.Length);

    /// <summary>Matches etcd's name for the record of a snapshot, whatever its folder is called.</summary>
    [GeneratedRegex(
        $"^[^/]+/({DataPaths.GroupPrefix}1/)?[^/]+/"
            + $@"[0-9a-f]{{16}}-(?<index>[0-9a-f]{{16}})\{DataPaths.TokenExtension}\z",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 60_000)]
    private static partial Regex SnapshotName();
}
