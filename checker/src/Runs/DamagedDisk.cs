using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Runs;

/// <summary>A disk that a fault damaged, from its node's start until the node is replaced.</summary>
internal sealed class DamagedDisk
{
    private readonly string _node;
    private readonly long _begin;
    private readonly long _end;

    /// <summary>
    /// The earliest time at which the damaged node may have been leader, or null. From then on, followers may relay its
    /// errors.
    /// </summary>
    private readonly long? _led;

    /// <summary>Whether the node may have sent a snapshot as leader, copying damaged rows to other nodes.</summary>
    private readonly bool _mayHaveSpread;

    private DamagedDisk(RunRecord run, RunEvent start)
    {
        (_node, _begin) = (start.Nodes[0], start.Time - CauseFinder.LogPrecision);
        _end = run.Timeline.FirstOrDefault(entry => entry.Time > start.Time && entry.Nodes.Contains(_node)
            && entry is { Kind: RunEventKind.NodeStart, Name: StartReason.Newcomer })?.Time ?? long.MaxValue;
        _led = FindLead(run, start.Time) - CauseFinder.LogPrecision;
        _mayHaveSpread = run.Timeline.Any(entry => entry.Time >= _led && MayNeedSnapshot(entry));
    }

    public static List<DamagedDisk> FindAll(RunRecord run) =>
    [
        .. from entry in run.Timeline
           where entry is { Kind: RunEventKind.NodeStart, Name: StartReason.SpoiltDisk, Nodes.IsEmpty: false }
           select new DamagedDisk(run, entry),
    ];

    public bool MayHaveServed(Attempt attempt) =>
        MayHaveServed(attempt.Node, attempt.Invocation.Time, attempt.Completion.Time);

    /// <summary>Checks whether a node may have read the damaged rows, or relayed their errors, in a period.</summary>
    public bool MayHaveServed(string? node, long from, long until) =>
        until >= (node == _node ? _begin : _led) && (_mayHaveSpread || from < _end);

    /// <summary>
    /// Returns the earliest time at which the damaged node may have been leader, or null. Polling can miss terms, so
    /// the node is assumed to lead during transfers and after healing.
    /// </summary>
    private long? FindLead(RunRecord run, long started)
    {
        var leadership = new Leadership(run.Timeline);
        return Period.Faults(run.Timeline)
            .Where(fault => fault.Does(FaultActions.TransfersLeadership) && (fault.End ?? long.MaxValue) > started)
            .Select(fault => (long?)Math.Max(started, fault.Begin))
            .Append(leadership.IsKnown ? leadership.FindFirstLead(_node, started, _end) : started)
            .Append(run.Timeline.LastOrDefault(entry => entry.Kind == RunEventKind.Healed)?.Time)
            .Where(time => time < _end)
            .Min();
    }

    /// <summary>
    /// Checks whether an event suggests that a peer needed a snapshot. Restarts and fault ends count, since not every
    /// snapshot is observed.
    /// </summary>
    private bool MayNeedSnapshot(RunEvent entry) => entry.Nodes.Any(peer => peer != _node) && entry.Data switch
    {
        SnapshotInstalled or RaftObserved { Change: RaftChange.SnapshotDue or RaftChange.SnapshotInstalled } => true,
        NodeStarted or FaultEnded => entry.Time < _end,
        _ => false,
    };
}
