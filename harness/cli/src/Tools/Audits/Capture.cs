using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Formats.Images;

namespace Elastickv.Jepsen.Cli.Tools.Audits;

/// <summary>A node's disk at one point in time, assembled from one or more <c>--disk</c> paths.</summary>
/// <param name="Node">The node's raft id.</param>
internal sealed record Capture(string Node, ImmutableArray<DiskPart> Parts)
{
    private const string SidecarFolder = "encryption/";

    /// <summary>The sidecar's path relative to the disk, if given with <c>--sidecar</c>.</summary>
    public string? Sidecar { get; init; }

    /// <inheritdoc cref="DiskImage.Cluster"/>
    public string? Cluster { get; init; }

    public string Paths => string.Join(" and ", Parts.Select(part => part.Path));

    public bool HasData => Parts.Any(part => part.HasData);

    public bool HasSidecar => Parts.Any(part => part.HasSidecar);

    /// <summary>
    /// Checks whether a folder can join this disk capture, which holds at most one data folder and one sidecar.
    /// </summary>
    public bool CanInclude(DiskPart part) => !(part.HasData && HasData) && !(part.HasSidecar && HasSidecar);

    /// <summary>
    /// Merges the parts into one disk image. The files of a separate sidecar folder go under <c>encryption/</c>.
    /// </summary>
    public DiskImage Image(string label) => new(
        Node,
        label,
        [.. Parts.SelectMany(part => part is { HasSidecar: true, HasData: false, IsBackup: false }
            ? part.Files.Select(file => file with { Path = SidecarFolder + file.Path })
            : part.Files)])
    {
        Beside = [.. Parts.SelectMany(part => part.Beside)],
        Unseen = [.. Parts.SelectMany(part => part.Unseen)],
        SidecarPath = Sidecar,
        Cluster = Cluster,
    };
}
