using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Clusters;

namespace Elastickv.Jepsen.Harness.Runs.Recovery;

/// <summary>A node with its <see cref="NodeStatus"/>. Thread-safe.</summary>
internal sealed class SupervisedNode(INode node)
{
    private NodeStatus _status = new(node.Id);
    private ImmutableList<NodeExit> _recordedExits = [];

    public INode Node => node;

    /// <summary>Held while the node is started, stopped or replaced.</summary>
    public Turn Lock { get; } = new();

    public NodeStatus Status => Volatile.Read(ref _status);

    public bool IsBack => node.State != NodeState.Stopped && Status.Membership == Membership.Voter;

    /// <summary>Whether a fault has damaged or rolled back its disk, which lasts until it is wiped.</summary>
    public bool HasDamagedDisk { get; set; }

    /// <summary>Whether it was wiped, and has not been started as a newcomer since.</summary>
    public bool IsBlank { get; set; }

    /// <summary>Whether no fault has changed its files.</summary>
    public bool HasOwnFiles => !HasDamagedDisk && Status.Tampering is null;

    public void Apply(Func<NodeStatus, NodeStatus> transition) => ImmutableInterlocked.Update(ref _status, transition);

    /// <summary>Whether an exit is on the timeline already, as a refusal or an expected exit.</summary>
    public bool HasRecorded(NodeExit exit) => Volatile.Read(ref _recordedExits).Contains(exit, ReferenceEqualityComparer.Instance);

    public void MarkRecorded(NodeExit exit) => ImmutableInterlocked.Update(ref _recordedExits, exits => exits.Add(exit));
}
