using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Evidence;

/// <summary>
/// What each node had the duty and the chance to do by the end of a run. Only a settled node owes the cluster's final
/// state: it was seen to catch up under a leader after healing, and did not stop afterwards. Any other answers only for
/// what it applied itself. Disks that the runner did not watch are taken as copied from a cluster at rest.
/// </summary>
internal sealed class NodeDuties
{
    /// <summary>A node looks every second, asks its leader for up to 5 s, and waits 5 s to ask again.</summary>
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
            .ToDictionary(node => node, Examine, StringComparer.Ordinal);
    }

    public static NodeDuties Of(RunRecord run) => Derived.From(run.History, run, () => new NodeDuties(run));

    public bool IsSettled(DiskImage image) => WhyUnsettled(image) is null;

    /// <summary>Why an image need not show the cluster's final state; null if it must.</summary>
    public string? WhyUnsettled(DiskImage image) =>
        !_moments.IsLast(image) ? "it is not the last capture"
        : !IsAfterHealing(image) ? "the run ended before its faults were healed or its nodes had settled"
        : _whyUnsettled.GetValueOrDefault(image.Node);

    /// <summary>Whether an image is of the last capture, after all faults, whether or not its node was well.</summary>
    public bool IsAfterHealing(DiskImage image) => _moments.IsLast(image) && image.Label != CaptureLabel.LeftBehind
        && (_run.Timeline.IsEmpty || (_healed is not null && !(CaptureOf(image)?.Time < _healed.Time)));

    /// <summary>
    /// Whether a node answers for its last sidecar. One that healing could not start may hold a file that the suite
    /// forged or rebuilt; its own was recorded before that.
    /// </summary>
    public bool OwnsSidecar(DiskImage image) => IsSettled(image) || (IsAfterHealing(image) && RanWhenHealed(image.Node)
        && !EventsOf(image.Node).Any(
            entry => entry.Name is RunNote.SidecarLost or RunNote.SidecarRebuilt or RunNote.SidecarPutBack));

    /// <summary>Whether a majority of the nodes ran throughout a time after healing.</summary>
    public bool HadMajority(long from, long to) =>
        _run.Nodes.IsEmpty || _run.Nodes.Count(node => RanThroughout(node, from, to)) * 2 > _run.Nodes.Length;

    /// <summary>Whether a node ran long enough to register as a writer, beside a majority and its newest keys.</summary>
    public bool HadTimeToRegister(DiskImage image)
    {
        var begin = RegistrationBegan(image.Node);
        var end = _run.Timeline.FirstOrDefault(entry => entry.Name == RunNote.CaptureBegins && entry.Time >= begin)
            ?? CaptureOf(image);
        return end is null || begin == long.MinValue || (end.Time - begin >= RegistrationNanoseconds
            && HadMajority(end.Time - RegistrationNanoseconds, end.Time));
    }

    /// <summary>Whether its leader listed it as a writer under the newest keys, perhaps in an earlier epoch.</summary>
    public bool WasSeenRegistered(string node) =>
        EventsOf(node).Any(entry => entry.Name == RunNote.WritersRegistered && entry.Time >= RegistrationBegan(node));

    private static bool IsStop(RunEvent entry) =>
        entry is { Kind: RunEventKind.NodeExit } or { Data: NodeStarted { Result: not StartResult.Ready } };

    private string? Examine(string node)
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

    /// <summary>When a node was seen to have caught up; null for never.</summary>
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

        // Early releases recorded only the nodes that stayed behind, so the last answer to a client must do.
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
