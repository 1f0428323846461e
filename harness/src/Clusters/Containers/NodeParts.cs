using Elastickv.Jepsen.Harness.Clusters.Points;
using Elastickv.Jepsen.Harness.Clusters.Volumes;
using Testcontainers.Elastickv;

namespace Elastickv.Jepsen.Harness.Clusters.Containers;

/// <summary>What one node of a cluster of containers is made of.</summary>
/// <param name="Settings">What it is told at its start.</param>
/// <param name="Node">Its containers; the same ones over all its lives.</param>
/// <param name="Toolbox">The container beside it.</param>
/// <param name="Owner">Whom the files on its volumes belong to.</param>
/// <param name="Image">What it runs.</param>
/// <param name="CommandLine">How that is told.</param>
/// <param name="Deleted">Reads what it has deleted and holds open.</param>
/// <param name="Disk">The file system of this machine that its volumes are on; null if they are the Engine's.</param>
internal sealed record NodeParts(
    NodeSettings Settings,
    ElastickvNode Node,
    Toolbox Toolbox,
    ImageUser Owner,
    NodeImage Image,
    NodeCommandLine CommandLine,
    DeletedFilesCopy Deleted,
    NodeVolume? Disk)
{
    /// <summary>The id of its container.</summary>
    public string Container => Node.Container.Id;

    /// <summary>The build that an upgrade replaces; null for no upgrade.</summary>
    public (NodeImage Image, NodeCommandLine CommandLine)? Previous { get; init; }

    /// <summary>Null unless the image is instrumented.</summary>
    public NodePoints? Points { get; init; }

    /// <summary>The build that a start with this change runs.</summary>
    public (NodeImage Image, NodeCommandLine CommandLine) BuildOf(StartChange change) =>
        change.OnPreviousBuild == true ? Previous!.Value : (Image, CommandLine);
}
