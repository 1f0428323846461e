using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;

namespace Elastickv.Jepsen.Harness.Plans.Faults;

/// <summary>What faults work on.</summary>
/// <param name="Cluster">The nodes and the links between them.</param>
/// <param name="Keeper">Starts nodes and brings back those that refuse, with evidence.</param>
/// <param name="Sidecars">The sidecars that the nodes had earlier.</param>
/// <param name="Control">The admin services of the cluster.</param>
/// <param name="Rollout">The calls of the rollout's steps.</param>
/// <param name="Clients">Holds clients back.</param>
/// <param name="Evidence">Puts on record what checkers must know.</param>
/// <param name="Time">The clock of the run.</param>
public sealed record FaultScene(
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

    /// <summary>The network for one fault. Healing a link through it leaves in force what other faults do to it.</summary>
    public INetwork NetworkOf(Fault fault) => Links.ViewOf(fault, Cluster.Network);

    /// <exception cref="ArgumentException">There is no such node.</exception>
    public INode Node(string id) =>
        Cluster.Nodes.FirstOrDefault(node => node.Id == id)
            ?? throw new ArgumentException($"there is no node {id}", nameof(id));

    /// <summary>Every pair of one of the nodes and one of the others.</summary>
    public IEnumerable<(string Inside, string Outside)> Border(IReadOnlyCollection<string> inside) =>
        from one in inside
        from other in Cluster.Nodes
        where !inside.Contains(other.Id)
        select (one, other.Id);
}
