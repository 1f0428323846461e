using System.Collections.Immutable;

namespace Elastickv.Jepsen.Checker.Formats.Images;

/// <summary>The files of one node at one moment.</summary>
/// <param name="Node">The node's id.</param>
/// <param name="Label">Which capture it is, for example <c>final</c>.</param>
/// <param name="Files">Every regular file below the node's data and sidecar directories, and its log.</param>
public sealed record DiskImage(string Node, string Label, ImmutableArray<DiskFile> Files)
{
    /// <summary>
    /// File system metadata presented as small pseudo-files: link targets, extended attributes, and the names of pipes
    /// and empty folders.
    /// </summary>
    public ImmutableArray<DiskFile> Beside { get; init; } = [];

    /// <summary>Descriptions of the parts of the disk that could not be captured, with reasons.</summary>
    public ImmutableArray<string> Unseen { get; init; } = [];

    /// <summary>
    /// The sidecar's path among <see cref="Files"/>, if known from the node's configuration; null to infer it from the
    /// layout.
    /// </summary>
    public string? SidecarPath { get; init; }

    /// <summary>The name of its cluster, if the disks of several are checked together; otherwise null.</summary>
    public string? Cluster { get; init; }

    /// <summary>The node, as <c>CLUSTER/NODE</c> if its cluster has a name.</summary>
    public string QualifiedNode => Cluster is null ? Node : $"{Cluster}/{Node}";

    /// <summary>
    /// Returns the files' total size in bytes without holes, which can make up most of a 64 MB log segment.
    /// </summary>
    /// <exception cref="IOException">A file cannot be opened.</exception>
    public long DataLength() => Files.Sum(DataExtents.LengthOf);
}
