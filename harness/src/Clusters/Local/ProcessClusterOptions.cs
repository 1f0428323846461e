using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Clusters.Processes;

namespace Elastickv.Jepsen.Harness.Clusters.Local;

internal sealed record ProcessClusterOptions
{
    public const int MaxNodes = 9;

    /// <summary>The real elastickv binary or the reference node.</summary>
    public required string NodeBinary { get; init; }

    /// <summary>
    /// The binary that the nodes begin with, without any defect, until they are upgraded; null for no upgrade.
    /// </summary>
    public string? PreviousBinary { get; init; }

    /// <summary>The run's folder. The nodes live in <c>nodes/ID/{data,encryption}</c> below it, captures go to <c>captures/LABEL/ID</c>.</summary>
    public required string RunDirectory { get; init; }

    /// <summary>The number of nodes, from 1 to <see cref="MaxNodes"/>.</summary>
    public int NodeCount { get; init; } = 3;

    /// <summary>The settings shared by all nodes, such as snapshot and election parameters.</summary>
    public NodeTuning Tuning { get; init; } = NodeTuning.Default;

    /// <summary>The deliberate bug to enable in every node. A build that lacks it is rejected.</summary>
    public string? Defect { get; init; }

    /// <summary>The folder to whose <c>ExecutedPoints</c> the cluster adds its own when it is disposed.</summary>
    internal string? PointsFolder { get; init; }

    public ImmutableDictionary<string, string> Environment { get; init; } = ImmutableDictionary<string, string>.Empty;

    /// <summary>
    /// The first node's first port; successive nodes are ten ports apart. Null uses ephemeral ports, as proxies always
    /// do.
    /// </summary>
    public int? BasePort { get; init; }

    /// <summary>Whether nodes connect through fault-injecting proxies. Benchmarks turn this off.</summary>
    public bool HasLinks { get; init; } = true;

    /// <summary>Whether each node's files are on a file system of their own, whose power can be cut. Needs root and loop devices.</summary>
    public bool HasVolumes { get; init; }

    /// <summary>Whether the nodes' folders are on tmpfs while they run, if there is room. Volumes take precedence.</summary>
    internal bool InMemory { get; init; }

    /// <summary>How long the first start of a node may take.</summary>
    public TimeSpan StartLimit { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>The folder in which <see cref="ProcessRegistry"/> records started processes.</summary>
    public string RegistryFolder { get; init; } = ProcessRegistry.DefaultFolder;
}
