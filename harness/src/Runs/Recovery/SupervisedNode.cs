using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Runs.Logs;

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

    /// <summary>Whether its process has yet to serve or exit. No quorum may count on it until then.</summary>
    public bool IsStarting { get; set; }

    /// <summary>Whether a fault has damaged or rolled back its disk, which lasts until it is wiped.</summary>
    public bool HasDamagedDisk { get; set; }

    /// <summary>Whether it was wiped, and has not been started as a newcomer since.</summary>
    public bool IsBlank { get; set; }

    /// <summary>Whether it stopped unexpectedly, and has been neither captured nor started since.</summary>
    public bool NeedsCapture { get; set; }

    /// <summary>Whether no fault has changed its files.</summary>
    public bool HasOwnFiles => !HasDamagedDisk && Status.Tampering is null;

    public void Apply(Func<NodeStatus, NodeStatus> transition) => ImmutableInterlocked.Update(ref _status, transition);

    /// <summary>Whether an exit is on the timeline already.</summary>
    public bool HasRecorded(NodeExit exit) => Volatile.Read(ref _recordedExits).Contains(exit, ReferenceEqualityComparer.Instance);

    /// <summary>Returns false if it was marked already.</summary>
    public bool MarkRecorded(NodeExit exit) => ImmutableInterlocked.Update(
        ref _recordedExits,
        exits => exits.Contains(exit, ReferenceEqualityComparer.Instance) ? exits : exits.Add(exit));

    /// <summary>
    /// Records and returns the last exit if it is new and nobody asked for it. Call this before every start: later the
    /// exit would seem to be the new process's, or be replaced by that one's.
    /// </summary>
    public NodeExit? RecordExit(Timeline timeline)
    {
        var isExpected = Status.Supervision == Supervision.ExitExpected;
        if (node.LastExit is not { Requested: false } exit || !MarkRecorded(exit))
            return null;
        isExpected |= PointRecovery.IsKill(node, exit);
        var reason = isExpected ? ExitReason.Excused : exit.WithHost ? ExitReason.Host : ExitReason.Itself;
        NeedsCapture = reason == ExitReason.Itself;
        var exited = new NodeExited(exit.ExitCode, exit.LastLine) { Output = exit.Output };
        timeline.RecordData(RunEventKind.NodeExit, reason, [node.Id], exited);
        return exit;
    }
}
