using Elastickv.Jepsen.Harness.Clusters.Points;
using Elastickv.Jepsen.Harness.Clusters.Volumes;
using Testcontainers.Elastickv;

namespace Elastickv.Jepsen.Harness.Clusters.Containers;

/// <summary>The containers, settings and helpers that make up one Docker node.</summary>
/// <param name="Node">The Testcontainers node, which is reused across restarts.</param>
/// <param name="Owner">The owner of the files on the node's volumes.</param>
/// <param name="Deleted">Copies the node's deleted open files.</param>
/// <param name="Disk">The dedicated file system of the node's volumes; null for ordinary Docker volumes.</param>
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
    /// <summary>The id of the node's original container.</summary>
    public string Container => Node.Container.Id;

    /// <summary>The build that an upgrade replaces; null for no upgrade.</summary>
    public (NodeImage Image, NodeCommandLine CommandLine)? Previous { get; init; }

    /// <summary>The node's instrumentation points; null if the image is not instrumented.</summary>
    public NodePoints? Points { get; init; }

    /// <summary>Returns the pre-upgrade build if <c>change</c> asks for it, otherwise the build under test.</summary>
    public (NodeImage Image, NodeCommandLine CommandLine) BuildOf(StartChange change) =>
        change.OnPreviousBuild == true ? Previous!.Value : (Image, CommandLine);
}
