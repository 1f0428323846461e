using System.Collections.Concurrent;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Harness.Clusters;

namespace Elastickv.Jepsen.Harness.Plans.Faults;

/// <summary>
/// The cluster's state before a fault's injection and the events since, used to verify the fault's effect.
/// </summary>
internal sealed class FaultTrace
{
    private readonly ConcurrentQueue<RunEvent> _events = new();
    private readonly Dictionary<string, (NodeState State, NodeExit? Exit)> _before;
    private readonly IReadOnlyList<LinkTraffic> _traffic;

    /// <summary>Records the baseline state. Call this immediately before injecting the fault.</summary>
    internal FaultTrace(FaultScene scene, Fault fault)
    {
        Scene = scene;
        Fault = fault;
        _before = Nodes.ToDictionary(node => node.Id, node => (node.State, node.LastExit), StringComparer.Ordinal);
        _traffic = scene.Cluster.Network.Traffic;
    }

    public FaultScene Scene { get; }

    public Fault Fault { get; }

    public IEnumerable<INode> Nodes => Fault.Nodes.Select(Scene.Node);

    /// <summary>All events recorded since the injection, from any source.</summary>
    public IEnumerable<RunEvent> Events => _events;

    /// <summary>Whether a target had a process before the fault, and that process has ended since.</summary>
    public bool HasEnded(INode node) =>
        _before[node.Id].State != NodeState.Stopped && !ReferenceEquals(_before[node.Id].Exit, node.LastExit);

    /// <summary>By how much a counter has grown on the links between the targets and the other nodes.</summary>
    /// <returns>Null if the driver does not keep that counter.</returns>
    public long? Growth(Func<LinkTraffic, long?> counter)
    {
        var now = Scene.Cluster.Network.Traffic.Where(Crosses).Select(counter).ToList();
        return now.Contains(null) ? null : now.Sum() - _traffic.Where(Crosses).Sum(counter);
    }

    internal void Add(RunEvent happened) => _events.Enqueue(happened);

    private bool Crosses(LinkTraffic link) => Fault.Nodes.Contains(link.From) != Fault.Nodes.Contains(link.To)
        || Scene.Cluster.Nodes.All(node => Fault.Nodes.Contains(node.Id));
}
