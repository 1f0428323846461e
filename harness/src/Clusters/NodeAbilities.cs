using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Clusters.Points;

namespace Elastickv.Jepsen.Harness.Clusters;

/// <summary>What the node under test offers besides the common surface: asked of it, never assumed. A plan skips what it cannot do.</summary>
/// <param name="ResyncsSidecar">It has the offline command <c>resync-sidecar</c>.</param>
/// <param name="PlantsDefects">It takes <c>--defect</c>.</param>
public sealed record NodeAbilities(bool ResyncsSidecar, bool PlantsDefects)
{
    /// <summary>It takes a second KEK, which is to replace the first.</summary>
    public bool ReplacesKek { get; init; }

    /// <summary>It can be told to end itself between two durable steps, where a kill from outside hardly ever falls.</summary>
    public bool KillsItself { get; init; }

    /// <summary>Of <c>dynamodb</c>, <c>s3</c> and <c>sqs</c>, those whose address flag its <c>--help</c> lacks.</summary>
    public ImmutableHashSet<string> MissingProtocols { get; init; } = ImmutableHashSet<string>.Empty;

    /// <summary>It takes <c>--encryption-rotate-on-startup</c>.</summary>
    public bool RotatesOnStartup { get; init; }

    /// <summary>It takes <c>--kekUri</c>.</summary>
    public bool TakesKekUri { get; init; }

    /// <summary>What offloads its snapshots; null if this machine has no such program.</summary>
    public SnapshotTool? SnapshotTool { get; init; }

    /// <summary>The operator's command line; null if this machine has none for this build.</summary>
    public AdminTool? AdminTool { get; init; }

    /// <summary>The points of an instrumented build; null for any other.</summary>
    internal PointTable? Points { get; init; }

    /// <summary>What a node can do whichever of two builds it runs.</summary>
    internal NodeAbilities SharedWith(NodeAbilities other) => this with
    {
        ResyncsSidecar = ResyncsSidecar && other.ResyncsSidecar,
        ReplacesKek = ReplacesKek && other.ReplacesKek,
        KillsItself = KillsItself && other.KillsItself,
        MissingProtocols = MissingProtocols.Union(other.MissingProtocols),
    };
}
