using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Cli.Tools.Audits;

/// <summary>The files of a node that were found at one command-line path.</summary>
/// <param name="Path">The path, as it was given.</param>
/// <param name="Folder">The local folder that contains the files; null if there is none, as for an archive.</param>
internal sealed record DiskPart(string Path, string? Folder, ImmutableArray<DiskFile> Files)
{
    /// <inheritdoc cref="DiskImage.Beside"/>
    public ImmutableArray<DiskFile> Beside { get; init; } = [];

    /// <inheritdoc cref="DiskImage.Unseen"/>
    public ImmutableArray<string> Unseen { get; init; } = [];

    /// <summary>Whether it holds a Raft log or a store.</summary>
    public bool HasData { get; } = HasNodeData(Files);

    /// <summary>Whether it holds copied snapshots or a logical dump, and no data folder.</summary>
    public bool IsBackup { get; } = !HasNodeData(Files) && Backups.AreAmong(Files);

    /// <summary>The one folder that holds all its files, or null.</summary>
    public string? OnlyFolder => Files is [var first, ..] && first.Path.Split('/') is [var top, _, ..]
        && Files.All(file => file.Path.StartsWith(top + "/", StringComparison.Ordinal))
            ? top
            : null;

    public bool HasSidecar { get; } = Files.Any(IsSidecar);

    /// <summary>The top-level folders that each contain a whole node. Empty unless there are several.</summary>
    public ImmutableArray<string> Nodes
    {
        get
        {
            var tops = Files.Where(file => file.Path.Contains('/', StringComparison.Ordinal))
                .GroupBy(file => file.Path[..file.Path.IndexOf('/', StringComparison.Ordinal)], StringComparer.Ordinal)
                .Where(top => top.Any(file => Places.Of(file.Path) == Place.RaftLog
                    && file.Path.Contains($"/{DataPaths.Wal}/", StringComparison.Ordinal)))
                .Select(top => top.Key)
                .Where(top => !IsGroupFolder(top))
                .Order(StringComparer.Ordinal)
                .ToImmutableArray();
            return tops.Length > 1 && Files.Count(IsSidecar) is 0 or > 1 ? tops : [];
        }
    }

    /// <summary>Returns the contents of a subfolder, with paths relative to it.</summary>
    public DiskPart Below(string folder) => new(
        $"{Path}, folder {folder}",
        Folder is null ? null : System.IO.Path.Combine(Folder, folder),
        Below(folder, Files))
    {
        Beside = Below(folder, Beside),
        Unseen = [.. Unseen.Where(unseen => unseen.StartsWith(folder + "/", StringComparison.Ordinal))],
    };

    /// <summary>Checks whether a local path refers to one of this part's files.</summary>
    public bool Holds(string path) =>
        Folder is { } folder && Files.Any(file => string.Equals(System.IO.Path.Combine(folder, file.Path), System.IO.Path.GetFullPath(path), StringComparison.Ordinal));

    private static ImmutableArray<DiskFile> Below(string folder, ImmutableArray<DiskFile> files) =>
        [.. files.Where(file => file.Path.StartsWith(folder + "/", StringComparison.Ordinal)).Select(file => file with { Path = file.Path[(folder.Length + 1)..] })];

    /// <summary>Checks whether a name is <c>group-N</c>, the folder of one Raft group on a multi-group node.</summary>
    private static bool IsGroupFolder(string name) =>
        name.Split('-') is ["group", { Length: > 0 } id] && id.All(char.IsAsciiDigit);

    private static bool HasNodeData(ImmutableArray<DiskFile> files) =>
        Backups.HasNodeData(RenamedFiles.Recognize(new DiskImage("", "", files)).Files);

    private static bool IsSidecar(DiskFile file) => file.Name == DataPaths.Sidecar;
}
