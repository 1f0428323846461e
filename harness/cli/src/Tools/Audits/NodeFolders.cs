using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Cli.Terminal;

namespace Elastickv.Jepsen.Cli.Tools.Audits;

/// <summary>The disks of the nodes below one folder.</summary>
/// <remarks>
/// A node keeps its data in a folder that is named after its raft id. Its disk is the largest subfolder that has that
/// data and no other node's. A sidecar elsewhere belongs to the node whose id is in its path.
/// </remarks>
/// <param name="Others">The files and folders that belong to no node.</param>
internal sealed record NodeFolders(ImmutableArray<NodePath> Disks, ImmutableArray<string> Others)
{
    private const int MaxDepth = 6;

    public static NodeFolders None { get; } = new([], []);

    /// <exception cref="BadInputException">The folder has no node, or has one twice.</exception>
    public static NodeFolders Find(string folder, CancellationToken stop)
    {
        if (!Directory.Exists(folder))
            throw new BadInputException($"{folder} is not a folder: name that of the nodes, or use --disk NODE=PATH.");
        var entries = Walk(folder, MaxDepth, stop).ToList();
        var data = entries.Where(IsData).Select(FindNode).Distinct(StringComparer.Ordinal).ToList();
        if (data is [])
        {
            throw new BadInputException($"{folder} has no node's data, such as {DataPaths.Wal}/ or "
                + $"{DataPaths.Store}/: name a folder above the nodes' data folders.");
        }

        if (data.GroupBy(NameOf, StringComparer.Ordinal).FirstOrDefault(same => same.Skip(1).Any()) is { } twice)
        {
            throw new BadInputException($"{string.Join(" and ", twice.Take(2))} are both of node {twice.Key}: name "
                + "the folder of one cluster at one moment, or use --disk NODE=PATH.");
        }

        var disks = data.ConvertAll(own => new NodePath(
            NameOf(own),
            entries.Find(entry => Holds(entry, own) && data.Count(other => Holds(entry, other)) == 1) ?? own));
        disks.AddRange(
        [
            .. from file in entries
               where Path.GetFileName(file) == DataPaths.Sidecar && !disks.Exists(disk => Holds(disk.Path, file))
               from disk in disks
               where data is [_] || Path.GetRelativePath(folder, file).Split('/', '\\').Contains(disk.Node)
               select disk with { Path = file },
        ]);
        var others = entries.FindAll(
            entry => !disks.Exists(disk => Holds(disk.Path, entry) || Holds(entry, disk.Path)));
        var unread = others.ToHashSet(StringComparer.Ordinal);
        return new([.. disks], [.. others.Where(entry => !unread.Contains(Path.GetDirectoryName(entry)!))]);
    }

    /// <summary>Lists each folder before its contents. Links are followed, since a node's folder may be one.</summary>
    private static IEnumerable<string> Walk(string folder, int depth, CancellationToken stop) =>
        List(folder, stop).SelectMany(entry =>
            depth > 1 && Directory.Exists(entry) ? Walk(entry, depth - 1, stop).Prepend(entry) : [entry]);

    private static string[] List(string folder, CancellationToken stop)
    {
        stop.ThrowIfCancellationRequested();
        try
        {
            return [.. Directory.GetFileSystemEntries(folder).Order(StringComparer.Ordinal)];
        }
        catch (UnauthorizedAccessException denied)
        {
            throw new BadInputException($"{folder} cannot be read: run the audit as the nodes' user.", denied);
        }
        catch (IOException)
        {
            // A stopped node can leave a dead mount behind. The report lists it as left out.
            return [];
        }
    }

    private static bool IsData(string entry) =>
        Path.GetFileName(entry) is DataPaths.Wal or DataPaths.Store && Directory.Exists(entry);

    /// <summary>Returns the node's data folder, which with several Raft groups is the one above theirs.</summary>
    private static string FindNode(string data)
    {
        var parent = Path.GetDirectoryName(data)!;
        var isGroup = Path.GetFileName(parent).StartsWith(DataPaths.GroupPrefix, StringComparison.Ordinal);
        return isGroup ? Path.GetDirectoryName(parent)! : parent;
    }

    private static string NameOf(string data) =>
        Path.GetFileName(Path.TrimEndingDirectorySeparator(Path.GetFullPath(data)));

    private static bool Holds(string folder, string path) =>
        path == folder || path.StartsWith(folder + Path.DirectorySeparatorChar, StringComparison.Ordinal);
}
