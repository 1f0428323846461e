using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>A change to the subject's files, or to the flags that name them.</summary>
/// <param name="Apply">Changes the copies in a state, given the life that ends with this edit.</param>
internal sealed record DiskEdit(Func<LifeState, Life, LifeState> Apply)
{
    /// <summary>The one file or folder that it changes, if it can be repaired or can strike a running node.</summary>
    public string? Path { get; init; }

    /// <summary>The parts of the disk that it replaces: some of <c>sidecar</c>, <c>store</c> and <c>log</c>.</summary>
    public ImmutableArray<string> Parts { get; init; } = [];

    /// <summary>How the paths of the files or folders that it spoils end; null if it spoils none.</summary>
    public string? Ending { get; init; }

    /// <summary>A violation that the edit itself causes, and for which no node is blamed.</summary>
    public string? Causes { get; init; }

    /// <summary>Whether it only adds rows to the store.</summary>
    public bool PlantsRows { get; init; }

    public bool Touches(DiskFile file) => Path is not null
        ? file.Path == Path || file.Path.StartsWith($"{Path}/", StringComparison.Ordinal)
        : Ending is not null ? $"{file.Path}/".Contains($"{Ending}/", StringComparison.Ordinal)
        : file.Name != DataPaths.Engine && Parts.Contains(Places.Of(file.Path) switch
        {
            Place.Sidecar => "sidecar",
            Place.Store => "store",
            _ => "log",
        });

    /// <summary>Replaces the files that this edit touches with those of another image, or deletes them.</summary>
    public DiskImage PutBack(DiskImage image, DiskImage? source) =>
        image with { Files = image.Files.RemoveAll(Touches).AddRange(source?.Files.Where(Touches) ?? []) };
}
