using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Evidence;

/// <summary>
/// Determines what each node's final disk must contain. A node that caught up after healing and stayed up must have the
/// cluster's final state. Other nodes need only what they applied. Disks from outside a run are assumed to come from an
/// idle cluster.
/// </summary>
internal sealed class NodeDuties
{
    /// <summary>
    /// The time allowed for a node to register as a writer. It polls every second, waits up to 5 s per attempt, and
    /// backs off from 100 ms up to 5 s between attempts.
    /// </summary>
    private const long RegistrationNanoseconds = 15_000_000_000;

    private readonly RunRecord _run;
    private readonly RunEvent? _healed;
    private readonly CaptureMoments _moments;
    private readonly List<RunEvent> _sinceHealing;
    private readonly Dictionary<string, string?> _whyUnsettled;

    /// <summary>Whether the runner recorded the end of the run.</summary>
    private readonly bool _isWatched;

    private NodeDuties(RunRecord run)
    {
        _run = run;
        _healed = run.Timeline.LastOrDefault(entry => entry.Kind == RunEventKind.Healed);
        _moments = new CaptureMoments(run);
        _sinceHealing = [.. run.Timeline.Where(entry => entry.Time >= _healed?.Time)];
        _isWatched = _sinceHealing.Exists(
            entry => entry is { Kind: RunEventKind.FinalReads } or { Name: RunNote.NoMajority });
        _whyUnsettled = run.Disks.Select(image => image.Node).Distinct(StringComparer.Ordinal)
            .ToDictionary(node => node, FindUnsettledReason, StringComparer.Ordinal);
    }

    public static NodeDuties Of(RunRecord run) => Derived.From(run.History, run, () => new NodeDuties(run));

    public bool IsSettled(DiskImage image) => WhyUnsettled(image) is null;

    /// <summary>Returns the reason why an image need not hold the cluster's final state, or null if it must.</summary>
    public string? WhyUnsettled(DiskImage image) =>
        !_moments.IsLast(image) ? "it is not the last capture"
        : !IsAfterHealing(image) ? "the run ended before its faults were healed or its nodes had settled"
        : _whyUnsettled.GetValueOrDefault(image.Node);

    /// <summary>
    /// Checks whether an image belongs to the last capture and was taken after all faults were healed.
    /// </summary>
    public bool IsAfterHealing(DiskImage image) => _moments.IsLast(image) && image.Label != CaptureLabel.LeftBehind
        && (_run.Timeline.IsEmpty || (_healed is not null && !(CaptureOf(image)?.Time < _healed.Time)));

    /// <summary>
    /// Checks whether the node itself wrote its final sidecar. A node that failed to restart may instead hold one that
    /// the suite forged or rebuilt.
    /// </summary>
    public bool OwnsSidecar(DiskImage image) => IsSettled(image) || (IsAfterHealing(image) && RanWhenHealed(image.Node)
        && !EventsOf(image.Node).Any(
            entry => entry.Name is RunNote.SidecarLost or RunNote.SidecarRebuilt or RunNote.SidecarPutBack));

    /// <summary>Checks whether a majority of nodes ran throughout an interval after healing.</summary>
    public bool HadMajority(long from, long to) =>
        _run.Nodes.IsEmpty || _run.Nodes.Count(node => RanThroughout(node, from, to)) * 2 > _run.Nodes.Length;

    /// <summary>
    /// Checks whether a node had enough time, with a majority running, to register as a writer under the newest keys.
    /// </summary>
    public bool HadTimeToRegister(DiskImage image)
    {
        var begin = RegistrationBegan(image.Node);
        var end = _run.Timeline.FirstOrDefault(entry => entry.Name == RunNote.CaptureBegins && entry.Time >= begin)
            ?? CaptureOf(image);
        return end is null || begin == long.MinValue || (end.Time - begin >= RegistrationNanoseconds
            && HadMajority(end.Time - RegistrationNanoseconds, end.Time));
    }

    /// <summary>
    /// Checks whether the leader listed the node as a writer under the newest keys, possibly with an earlier epoch.
    /// </summary>
    public bool WasSeenRegistered(string node) =>
        EventsOf(node).Any(entry => entry.Name == RunNote.WritersRegistered && entry.Time >= RegistrationBegan(node));

    private static bool IsStop(RunEvent entry) =>
        entry is { Kind: RunEventKind.NodeExit } or { Data: NodeStarted { Result: not StartResult.Ready } };

    private string? FindUnsettledReason(string node)
    {
        if (!RanWhenHealed(node))
            return "the node was not running when all faults were healed";
        if (EventsOf(node).Any(entry => entry.Name == RunNote.NotCaughtUp))
            return "the node was still behind its leader";
        var seen = FindCatchUp(node);
        if (EventsOf(node).Any(entry => IsStop(entry) && !(entry.Time < seen)))
            return "the node stopped after all faults were healed";
        return seen is null && _isWatched ? "the node was not seen to catch up under a leader" : null;
    }

    /// <summary>Returns the time at which a node was observed to have caught up, or null.</summary>
    private long? FindCatchUp(string node)
    {
        if (_run.Timeline.Any(entry => entry.Data is NodeProfiled or ReplicaObserved))
        {
            var positions = EventsOf(node).Where(entry => entry.Data is ReplicaObserved).ToList();
            return positions.Exists(entry => entry.Data is ReplicaObserved { Group: null or 1 })
                && positions.TrueForAll(entry => entry.Data is ReplicaObserved seen && seen.Applied >= seen.Committed)
                    ? positions[0].Time
                    : null;
        }

        // Early releases recorded only lagging nodes, so use the node's last successful reply.
        return _run.History
            .LastOrDefault(done => done.Type == OperationType.Ok && done.Node == node && done.Time >= _healed?.Time)
            ?.Time;
    }

    private bool RanWhenHealed(string node) =>
        _healed is null || (_healed.Nodes.IsDefaultOrEmpty ? !_isWatched : _healed.Nodes.Contains(node));

    private bool RanThroughout(string node, long from, long to) => EventsOf(node)
        .LastOrDefault(entry => entry.Time <= to && (IsStop(entry) || entry.Data is NodeStarted)) is { } last
            ? !IsStop(last) && last.Time <= from
            : RanWhenHealed(node);

    private long RegistrationBegan(string node) => _run.Timeline
        .Where(entry => entry.Kind is RunEventKind.Healed or RunEventKind.RolloutEnd or RunEventKind.Phase
            || (entry.Kind == RunEventKind.NodeStart && entry.Nodes.Contains(node)))
        .Max(entry => (long?)entry.Time) ?? long.MinValue;

    private IEnumerable<RunEvent> EventsOf(string node) =>
        _sinceHealing.Where(entry => !entry.Nodes.IsDefault && entry.Nodes.Contains(node));

    private RunEvent? CaptureOf(DiskImage image) => _run.Timeline.LastOrDefault(entry =>
        entry.Kind == RunEventKind.Capture && entry.Name == image.Label
        && (entry.Nodes.IsDefaultOrEmpty || entry.Nodes.Contains(image.Node)));
}
