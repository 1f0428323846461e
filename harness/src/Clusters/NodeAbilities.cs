using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Clusters.Features;
using Elastickv.Jepsen.Harness.Clusters.Points;

namespace Elastickv.Jepsen.Harness.Clusters;

/// <summary>
/// The optional features of the build under test, determined by probing. Plans skip unsupported steps.
/// </summary>
/// <param name="ResyncsSidecar">Whether the node has the offline command <c>resync-sidecar</c>.</param>
/// <param name="PlantsDefects">Whether the node accepts <c>--defect</c>.</param>
internal sealed record NodeAbilities(bool ResyncsSidecar, bool PlantsDefects)
{
    /// <summary>Whether the node accepts a second KEK to replace the first.</summary>
    public bool ReplacesKek { get; init; }

    /// <summary>What to say if it does not.</summary>
    public (string Reason, string Remedy) MissingKek { get; init; } =
        FeatureSurvey.DescribeMissingKek(FeatureSet.None, ImmutableHashSet<string>.Empty);

    /// <summary>The names under which the build is declared to have features.</summary>
    public FeatureSet Features { get; init; } = FeatureSet.None;

    /// <summary>
    /// Whether the node can kill itself between two durable steps, a window that an external kill rarely hits.
    /// </summary>
    public bool KillsItself { get; init; }

    /// <summary>
    /// The protocols among <c>dynamodb</c>, <c>s3</c> and <c>sqs</c> whose address flag is absent from <c>--help</c>.
    /// </summary>
    public ImmutableHashSet<string> MissingProtocols { get; init; } = ImmutableHashSet<string>.Empty;

    /// <summary>Whether the node accepts <c>--encryption-rotate-on-startup</c>.</summary>
    public bool RotatesOnStartup { get; init; }

    public bool TakesKekUri { get; init; }

    /// <summary>The flags whose name or help concerns encryption.</summary>
    public ImmutableSortedSet<string> EncryptionFlags { get; init; } = [];

    /// <summary>The snapshot offload program; null if it is not installed.</summary>
    public SnapshotTool? SnapshotTool { get; init; }

    /// <summary>The admin CLI for this build; null if it is not installed.</summary>
    public AdminTool? AdminTool { get; init; }

    /// <summary>The table of instrumentation points; null if the build is not instrumented.</summary>
    internal PointTable? Points { get; init; }

    /// <summary>Restricts these capabilities to those that another build also has.</summary>
    internal NodeAbilities SharedWith(NodeAbilities other) => this with
    {
        ResyncsSidecar = ResyncsSidecar && other.ResyncsSidecar,
        ReplacesKek = ReplacesKek && other.ReplacesKek,
        KillsItself = KillsItself && other.KillsItself,
        MissingProtocols = MissingProtocols.Union(other.MissingProtocols),
    };
}
