using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;

namespace Elastickv.Jepsen.Harness.Plans.Faults;

/// <summary>The context in which faults are injected: the cluster and the run's services.</summary>
/// <param name="Keeper">The supervisor that starts and recovers nodes.</param>
/// <param name="Sidecars">The sidecars that the nodes had earlier.</param>
/// <param name="Rollout">The calls of the rollout's steps.</param>
/// <param name="Clients">Pauses clients.</param>
/// <param name="Evidence">Records observations for the checkers.</param>
internal sealed record FaultScene(
    ICluster Cluster,
    INodeKeeper Keeper,
    ISidecarArchive Sidecars,
    IClusterControl Control,
    IRolloutCaller Rollout,
    IClientGate Clients,
    IFaultEvidence Evidence,
    TimeProvider Time)
{
    /// <summary>What the build under test supports and how fast it is.</summary>
    public NodeProfile Profile { get; init; } = NodeProfile.Assumed;

    /// <summary>The commands that no fault may send, because of known issues.</summary>
    public ImmutableHashSet<string> AvoidedCommands { get; init; } = [];

    internal LongWaits LongWaits { get; init; } = new();

    private SharedLinks Links { get; } = new();

    /// <summary>
    /// Returns one fault's view of the network. Healing a link through it keeps other faults' effects.
    /// </summary>
    public INetwork NetworkOf(Fault fault) => Links.ViewOf(fault, Cluster.Network);

    /// <exception cref="ArgumentException">There is no such node.</exception>
    public INode Node(string id) =>
        Cluster.Nodes.FirstOrDefault(node => node.Id == id)
            ?? throw new ArgumentException($"there is no node {id}", nameof(id));

    /// <summary>Returns every pair of a node in the given set and a node outside it.</summary>
    public IEnumerable<(string Inside, string Outside)> Border(IReadOnlyCollection<string> inside) =>
        from one in inside
        from other in Cluster.Nodes
        where !inside.Contains(other.Id)
        select (one, other.Id);
}
