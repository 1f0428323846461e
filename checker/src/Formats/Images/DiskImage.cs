using System.Collections.Immutable;

namespace Elastickv.Jepsen.Checker.Formats.Images;

/// <summary>The files of one node at one moment.</summary>
/// <param name="Node">The node's id.</param>
/// <param name="Label">Which capture it is, for example <c>final</c>.</param>
/// <param name="Files">Every regular file below the node's data and sidecar directories, and its log.</param>
public sealed record DiskImage(string Node, string Label, ImmutableArray<DiskFile> Files)
{
    /// <summary>What stands on the disk beside the contents of files, each as a small file: targets of links, extended attributes, names of pipes and of empty folders.</summary>
    public ImmutableArray<DiskFile> Beside { get; init; } = [];

    /// <summary>What belongs to the node's disk and could not be captured, for people, with the reason.</summary>
    public ImmutableArray<string> Unseen { get; init; } = [];

    /// <summary>The path of the sidecar among <see cref="Files"/>, where it is known from what the node was given; null to find it by the layout.</summary>
    public string? SidecarPath { get; init; }

    /// <summary>The name of its cluster, if the disks of several are checked together; otherwise null.</summary>
    public string? Cluster { get; init; }

    /// <summary>The node, as <c>CLUSTER/NODE</c> if its cluster has a name.</summary>
    public string QualifiedNode => Cluster is null ? Node : $"{Cluster}/{Node}";

    /// <summary>How many bytes its files take without their holes: a log segment of 64 MB may be nearly all hole.</summary>
    /// <exception cref="IOException">A file cannot be opened.</exception>
    public long DataLength() => Files.Sum(DataExtents.LengthOf);
}
