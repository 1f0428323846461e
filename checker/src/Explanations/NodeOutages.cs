using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>
/// Tracks the node outages attributed to one known-issue rule, and matches their consequences: unavailability, a
/// lagging sidecar and loss of quorum. The node's disk is still checked.
/// </summary>
internal sealed class NodeOutages
{
    /// <summary>
    /// The time after a start, in nanoseconds, within which another halt is attributed to replaying the same entry.
    /// </summary>
    public const long ReplayTime = 10_000_000_000;

    private readonly RunEvidence _evidence;
    private readonly List<(Finding Stop, TriggerWindow Down)> _outages = [];
    private readonly HashSet<string> _lost = new(StringComparer.Ordinal);

    public NodeOutages(ExplanationContext context)
    {
        _evidence = context.Evidence;
        context.Excuse(IsConsequence);
    }

    public void Begin(Finding stop)
    {
        var (node, time) = (stop.Node!, stop.Time ?? 0);
        var start = EventsOf(node)
            .FirstOrDefault(entry => entry.Time > time && entry.Data is NodeStarted { Result: StartResult.Ready });

        // A node that keeps crashing after the last fault is of no use, although the suite keeps restarting it.
        var keepsStopping = _outages.Exists(outage => outage.Stop.Node == node && outage.Down.Until < time)
            && _evidence.Run.Timeline.Any(entry => entry.Kind == RunEventKind.Healed && entry.Time < time);
        _outages.Add((stop, new TriggerWindow([node], time, time) { Until = start?.Time ?? long.MaxValue }));
        if (start is null || keepsStopping)
            MarkLost(node);
    }

    /// <summary>Records that a node cannot serve at the end of the run.</summary>
    public void MarkLost(string node)
    {
        _lost.Add(node);
        _evidence.LostNodes.Add(node);
    }

    /// <summary>
    /// Adds a stop to the node's existing outage if it continues that outage. Returns whether it did.
    /// </summary>
    /// <param name="isExpected">Whether the explanation names its error.</param>
    public bool TryContinue(Finding stop, bool isExpected)
    {
        var ended = stop.Time is null ? stop.Time : new StoppedNode(_evidence, stop).EndedAt;
        var continues = _outages.Select(outage => outage.Down).Any(down => down.Concerns(stop.Node)
            && (isExpected ? ended - ReplayTime <= down.Until : stop.Time <= down.Until && IsKnownRefusal(down)));
        if (continues)
            Begin(stop);
        return continues;

        // A restart after a crash may hit another known bug, or reject a sidecar that the suite rebuilt.
        bool IsKnownRefusal(TriggerWindow down) => _evidence.KnownStops.Any(known =>
                known.Lists(_evidence.SignatureOf(stop))
                && StopProofs.Check(known.Proof, new StoppedNode(_evidence, stop)) != false)
            || (stop.Frames.IsEmpty && EventsOf(stop.Node).Any(entry =>
                entry.Name == RunNote.SidecarRebuilt && entry.Time > down.Begin && entry.Time < stop.Time));
    }

    private IEnumerable<RunEvent> EventsOf(string? node) =>
        _evidence.Run.Timeline.Where(entry => entry.Nodes.FirstOrDefault() == node);

    /// <summary>
    /// Checks whether at least half of the voters are permanently down. Removed members do not count, since they cannot
    /// rejoin without a quorum.
    /// </summary>
    private bool IsMajorityLost() => _evidence.LostNodes.Count * 2 >= _evidence.Run.Nodes.Count(node =>
        _evidence.LostNodes.Contains(node)
        || EventsOf(node).Select(entry => entry.Data).OfType<MembershipChanged>()
            .LastOrDefault(change => change.Failure is null) is null or { Role: MemberRole.Voter });

    private bool IsConsequence(Finding finding) => _outages.Count + _lost.Count > 0 && _evidence.MechanismOf(finding).Scope switch
    {
        MechanismScope.Node => _outages.Exists(outage =>
            (outage.Stop.Node, outage.Stop.Time, outage.Stop.Variant) == (finding.Node, finding.Time, finding.Variant)),
        MechanismScope.Service when finding.Kind == "not-live" =>
            _lost.Contains(finding.Node ?? "")
            || (_lost.Count > 0 && IsMajorityLost()),
        var scope => (scope == MechanismScope.Service || MechanismCatalogue.IsSidecarLag(finding))
            && _outages.Exists(outage => outage.Down.Covers(finding.Node, _evidence.TimeOf(finding))),
    };
}
