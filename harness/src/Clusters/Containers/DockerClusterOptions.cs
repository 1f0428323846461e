using System.Collections.Immutable;
using System.Net;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;
using Elastickv.Jepsen.Harness.Clusters.Keys;
using Testcontainers.Elastickv;

namespace Elastickv.Jepsen.Harness.Clusters.Containers;

internal sealed record DockerClusterOptions
{
    public const int MaxNodes = ElastickvClusterBuilder.MaxNodes;

    public const string DefaultImage = "elastickv-jepsen/node";
    public const string DefaultToolbox = "elastickv-jepsen/toolbox";

    /// <summary>The label of <see cref="DefaultImage"/> that holds the digest of the build it was made of (see <c>make images</c>).</summary>
    public const string BuildLabel = "elastickv-jepsen.build";

    public required EngineAddress Engine { get; init; }

    /// <summary>
    /// The image under test. Its entry point, or else its default command, must accept the node's flags. It needs no
    /// shell.
    /// </summary>
    public string Image { get; init; } = DefaultImage;

    /// <summary>
    /// The image that the nodes begin with, without any defect, until they are upgraded; null for no upgrade.
    /// </summary>
    public string? PreviousImage { get; init; }

    /// <summary>
    /// The path of the local reference node binary, which provides the snapshot and admin tools for its image.
    /// </summary>
    public string? ReferenceBinary { get; init; }

    /// <summary>
    /// A callback that starts a service at a local address and returns the environment variables that point the nodes
    /// to it.
    /// </summary>
    public Func<IPAddress, Task<ImmutableDictionary<string, string>>>? OpenService { get; init; }

    /// <summary>The helper image that contains iptables, tc and ss.</summary>
    public string Toolbox { get; init; } = DefaultToolbox;

    /// <summary>The run's folder on this machine. The logs go to <c>nodes/ID/node.log</c> below it, captures to <c>captures/LABEL/ID</c>.</summary>
    public required string RunDirectory { get; init; }

    /// <summary>The number of nodes, from 1 to <see cref="MaxNodes"/>.</summary>
    public int NodeCount { get; init; } = 3;

    /// <summary>The settings shared by all nodes, such as snapshot and election parameters.</summary>
    public NodeTuning Tuning { get; init; } = NodeTuning.Default;

    /// <summary>The deliberate bug to enable in every node. A build that lacks it is rejected.</summary>
    public string? Defect { get; init; }

    /// <summary>The folder to whose <c>ExecutedPoints</c> the cluster adds its own when it is disposed.</summary>
    internal string? PointsFolder { get; init; }

    /// <summary>
    /// The first host port to publish; successive nodes are ten ports apart. Null uses free ports, or none if the
    /// containers are directly reachable.
    /// </summary>
    public int? BasePort { get; init; }

    /// <summary>The key-encryption keys; null for new ones, whose files are made in the run's folder.</summary>
    public KekPair? Keks { get; init; }

    /// <summary>Whether each node's files are on a file system of their own, whose power can be cut. Needs root, loop devices and an Engine on this machine.</summary>
    public bool HasVolumes { get; init; }

    /// <summary>Whether the nodes' files are on tmpfs, if there is room. <see cref="HasVolumes"/> takes precedence.</summary>
    internal bool InMemory { get; init; }

    /// <summary>The ids of the nodes created on this Engine.</summary>
    internal IEnumerable<string> Nodes => OnlyNode is { } only ? [only.Id] : NodeIds.All(NodeCount);

    /// <summary>
    /// The only node to create on this Engine in a multi-host cluster; null for a single-host cluster.
    /// </summary>
    internal NodePlace? OnlyNode { get; init; }

    /// <summary>Whether the disks of dead runs are saved to the folders of those runs before they are removed.</summary>
    public bool SavesDeadDisks { get; init; } = true;

    public Action<string> Say { get; init; } = _ => { };

    /// <summary>How long the first start of a node may take.</summary>
    public TimeSpan StartLimit { get; init; } = TimeSpan.FromSeconds(30);
}
