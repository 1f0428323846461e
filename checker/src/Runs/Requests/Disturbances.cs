using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Runs.Requests;

/// <summary>
/// Determines which nodes' requests each fault, node stop and election could affect, and for how long. A connected
/// majority must stay available, so the loss of a follower affects only that node's clients.
/// </summary>
internal sealed class Disturbances
{
    private const long Second = 1_000_000_000;

    /// <summary>
    /// The time allowed for an election: <c>MeasuredElections</c> times the measured election time, but at least
    /// <c>MinElectionTime</c>.
    /// </summary>
    private const long MinElectionTime = 10 * Second, MeasuredElections = 3;

    /// <summary>
    /// The divisor that limits the time allowed for spontaneous elections to a tenth of the run. At least one
    /// election's time is allowed.
    /// </summary>
    private const int UnprovokedParts = 10;

    private readonly RunRecord _run;
    private readonly long _electionTime;
    private readonly List<RunEvent> _changes;
    private readonly List<Attempt> _successes;
    private readonly ImmutableArray<Period> _faults;
    private readonly bool _hasGroups;

    private Disturbances(RunRecord run, List<Attempt> attempts)
    {
        var measured = run.Timeline.Select(entry => entry.Data).OfType<NodeProfiled>().FirstOrDefault();
        _run = run;
        _electionTime =
            Math.Max(MinElectionTime, (long)(MeasuredElections * (measured?.ElectionMilliseconds ?? 0) * 1e6));
        _changes = [.. run.Timeline.Where(Leadership.IsChange)];
        _successes = attempts.FindAll(attempt => attempt.IsOk);
        _faults = Period.Faults(run.Timeline);
        _hasGroups = _changes.Exists(change => change.Data is GroupLeaderSeen);
    }

    /// <summary>
    /// Returns the disturbances of a run, in the order in which they are preferred as the reason for a failure.
    /// </summary>
    public static List<Disturbance> Find(RunRecord run, List<Attempt> attempts)
    {
        var finder = new Disturbances(run, attempts);
        List<Disturbance> causes = [.. finder.FindAbsences(), .. finder.FindFaults(), .. finder.FindPauses()];
        return [.. causes, .. finder.FindElections(causes)];
    }

    private IEnumerable<Disturbance> FindAbsences()
    {
        var away = Absences.Find(_run, _successes).Concat(Absences.FindLags(_run))
            .Where(absence => absence.Rejoined > absence.Begin).ToList();
        foreach (var absence in away)
        {
            yield return new Disturbance(Reason.Fault, Name(absence), absence.Begin, absence.Rejoined, absence.Node);

            // Each peer redials on its own, so the next leader may not have reached the node yet.
            if (_changes.Find(change => change.Time > absence.Rejoined) is { } next
                && Absences.RedialDeadline(absence.Begin, absence.End) is var due && next.Time < due)
                yield return new Disturbance(Reason.Fault, Name(absence), next.Time, due, absence.Node);
        }

        var moments = away.SelectMany(absence => new[] { absence.Begin, absence.Rejoined }).Order().ToList();
        foreach (var (begin, end) in moments.Zip(moments.Skip(1)))
        {
            var absent = away.Where(absence => absence.Begin <= begin && begin < absence.Rejoined);
            if (absent.DistinctBy(absence => absence.Node).Count() * 2 >= _run.Nodes.Length)
                yield return new Disturbance(Reason.Fault, "no majority", begin, FindRecovery(end));
        }

        // A fault is recorded before it takes effect, so a write just after the record does not prove a new leader.
        var leadership = new Leadership(_run.Timeline);
        foreach (var absence in away.Where(absence => leadership.MayLead(absence.Node, absence.Begin)))
        {
            var end = Math.Min(FindLeader(absence.Begin), FindRecovery(absence.End));
            yield return new Disturbance(Reason.Election, $"after {Name(absence)}", absence.Begin, end);
        }
    }

    private string Name(Absence absence) => _faults
        .LastOrDefault(fault => fault.Nodes.Contains(absence.Node) && fault.Covers(absence.Begin))?.Name
        ?? "node down or behind";

    private IEnumerable<Disturbance> FindFaults() =>
        from fault in _faults
        where !fault.Does(FaultActions.SparesOthers)
        select new Disturbance(Reason.Fault, fault.Name, fault.Begin, FindRecovery(fault.End ?? long.MaxValue));

    private IEnumerable<Disturbance> FindPauses()
    {
        foreach (var entry in _run.Timeline)
        {
            if (entry.Data is not KeyOperationCaptured capture)
                continue;
            var begin = entry.Time - (long)(capture.Seconds * Second);
            yield return new Disturbance(Reason.Fault, "pause for a capture", begin, FindRecovery(entry.Time));
        }

        foreach (var (begin, end) in SuiteStalls.Find(_run))
            yield return new Disturbance(Reason.StarvedMachine, "the suite stalled", begin, FindRecovery(end));
    }

    private IEnumerable<Disturbance> FindElections(List<Disturbance> causes)
    {
        var allowance = Math.Max(_electionTime, (_run.Timeline.LastOrDefault()?.Time ?? 0) / UnprovokedParts);
        var until = long.MinValue;
        foreach (var change in _changes.Where(change => !IsFirstSighting(change)))
        {
            // Polling sees a change late.
            var begin = change.Time - Second;
            var end = Leadership.LeaderAfter(change) is null ? FindRecovery(change.Time) : change.Time;
            var length = Math.Max(0, end - Math.Max(until, begin));
            until = Math.Max(until, end);
            if (causes.Exists(one => one.Overlaps(begin, change.Time, _electionTime / MeasuredElections)))
                yield return new Disturbance(Reason.Election, "after a fault", begin, end);
            else if ((allowance -= length) >= -Second)
                yield return new Disturbance(Reason.Election, "without a fault", begin, end);
            else if (Starvation.Find(_run, begin - Second, change.Time) is { } load)
                yield return new Disturbance(Reason.StarvedMachine, load, begin, end);
        }

        static bool IsFirstSighting(RunEvent change) => change.Data is RaftObserved { Change: RaftChange.LeaderFound };
    }

    /// <summary>
    /// Returns when the cluster was available again after <c>time</c>, or should have been. If the leader was lost,
    /// only a write counts as a success, because a deposed leader may still serve reads.
    /// </summary>
    private long FindRecovery(long time)
    {
        if (time == long.MaxValue)
            return time;
        var isLost =
            _changes.FindLast(change => change.Time <= time) is { } last && Leadership.LeaderAfter(last) is null;
        var served = _hasGroups
            ? null
            : _successes.Find(one => one.Invocation.Time >= time && (!isLost || one.HasCommitted));
        return Math.Min(FindLeader(time), served?.Completion.Time ?? long.MaxValue);
    }

    /// <summary>
    /// Returns when a leader was next seen, capped at <c>time</c> plus the time allowed for an election. With several
    /// Raft groups, which elect independently, always returns the cap.
    /// </summary>
    private long FindLeader(long time) => Math.Min(
        time + _electionTime,
        _changes.Find(change => !_hasGroups && change.Time >= time && Leadership.LeaderAfter(change) is not null)?.Time
            ?? long.MaxValue);
}
