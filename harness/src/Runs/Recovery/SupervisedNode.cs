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
    public AsyncLock Lock { get; } = new();

    public NodeStatus Status => Volatile.Read(ref _status);

    public bool IsBack => node.State != NodeState.Stopped && Status.Membership == Membership.Voter;

    /// <summary>
    /// Whether the node is starting and has neither become ready nor exited, so that it does not count toward a quorum.
    /// </summary>
    public bool IsStarting { get; set; }

    /// <summary>Whether a fault has corrupted or rolled back the node's disk since it was last wiped.</summary>
    public bool HasDamagedDisk { get; set; }

    /// <summary>Whether the node was wiped and has not been started since.</summary>
    public bool IsBlank { get; set; }

    /// <summary>Whether the node stopped unexpectedly, with no disk capture or restart since.</summary>
    public bool NeedsCapture { get; set; }

    /// <summary>Whether the node's files are unmodified by faults.</summary>
    public bool HasUntamperedFiles => !HasDamagedDisk && Status.Tampering is null;

    public void Apply(Func<NodeStatus, NodeStatus> transition) => ImmutableInterlocked.Update(ref _status, transition);

    /// <summary>Marks an exit as recorded. Returns false if it already was.</summary>
    public bool MarkRecorded(NodeExit exit) => ImmutableInterlocked.Update(
        ref _recordedExits,
        exits => exits.Contains(exit, ReferenceEqualityComparer.Instance) ? exits : exits.Add(exit));

    /// <summary>
    /// Records and returns the last exit if it is new and was not requested. Call this before every start, so that the
    /// exit is not lost or attributed to the next process.
    /// </summary>
    public NodeExit? RecordExit(Timeline timeline)
    {
        var isExpected = Status.Supervision == Supervision.ExitExpected;
        if (node.LastExit is not { Requested: false } exit || !MarkRecorded(exit))
            return null;
        isExpected |= PointRecovery.IsKill(node, exit);
        var reason = isExpected ? ExitReason.Excused : exit.WithHost ? ExitReason.Host : ExitReason.Itself;
        NeedsCapture = reason == ExitReason.Itself;
        var late = exit.EndedAt is { } ended ? (int)TimeProvider.System.GetElapsedTime(ended).TotalSeconds : 0;
        var exited = new NodeExited(exit.ExitCode, exit.LastLine) { Output = exit.Output, SecondsAgo = late };
        timeline.RecordData(RunEventKind.NodeExit, reason, [node.Id], exited);
        return exit;
    }
}
