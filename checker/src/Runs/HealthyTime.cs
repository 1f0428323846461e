using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Runs;

/// <summary>
/// When a cluster owes service. That needs clients that send requests, and a cluster that has shown since the last
/// disturbance that it has a leader, or has had ample time to elect one.
/// </summary>
internal sealed class HealthyTime
{
    private const long Second = 1_000_000_000;

    /// <summary>
    /// A cluster gets this long to elect a leader, or several of its measured elections if that is longer.
    /// </summary>
    private const long MinElectionTime = 10 * Second;

    private const int Elections = 3;

    /// <summary>
    /// Clients were held if none had a request open for a second, and for so many of their usual intervals.
    /// </summary>
    private const int HeldIntervals = 10;

    private readonly RunRecord _run;
    private readonly long _timeout;
    private readonly List<RunEvent> _changes;
    private readonly List<Attempt> _successes;
    private readonly List<Absence> _absences;
    private readonly List<(long Begin, long End)> _elections;

    /// <summary>The times in which the suite asked nothing, or could not hear the answers.</summary>
    private readonly List<(long Begin, long End)> _unobserved;

    public HealthyTime(RunRecord run, List<Attempt> attempts)
    {
        var measured = run.Timeline.Select(entry => entry.Data).OfType<NodeProfiled>().FirstOrDefault();
        _run = run;
        _timeout = Math.Max(MinElectionTime, (long)(Elections * (measured?.ElectionMilliseconds ?? 0) * 1e6));
        _changes = [.. run.Timeline.Where(Leadership.IsChange)];
        _successes = attempts.FindAll(attempt => attempt.IsOk);
        _absences = Absences.Find(run, _successes);

        // A deposed leader may still serve reads, so only a write shows that a lost leader has a successor.
        _elections =
        [
            .. from change in _changes
               where Leadership.LeaderAfter(change) is null
               select (change.Time, FindLeader(change.Time, attempt => attempt.HasCommitted)),
        ];
        var pauses = FindPauses(run).Append((0, attempts.FirstOrDefault()?.Invocation.Time ?? 0)).ToList();
        _unobserved = [.. pauses.Select(Settle), .. FindHolds(attempts)];
        List<(long Begin, long End)> disturbances =
        [
            .. Period.Faults(run.Timeline).Select(fault => Settle(SpanOf(fault))),
            .. _absences.Select(absence => Settle((absence.Begin, absence.End))),
        ];
        var provoked = _elections.Where(election => disturbances.Concat(pauses).Any(gap =>
            gap.Begin <= election.Begin && election.Begin - (_timeout / Elections) <= gap.End));
        Undisturbed = new Stretches([.. _unobserved, .. disturbances, .. provoked]);
        Whole = new Stretches([.. _unobserved, .. disturbances, .. _elections]);
    }

    /// <summary>No fault is active, every node runs, and no election is due.</summary>
    public Stretches Whole { get; }

    /// <summary><see cref="Whole"/>, with the elections that nothing provoked.</summary>
    public Stretches Undisturbed { get; }

    /// <summary>The nanoseconds of <see cref="Whole"/> between two moments.</summary>
    public long Between(long begin, long end) => Whole.Between(begin, end);

    /// <summary>Whether the cluster was seen without a leader, and still had time to elect one.</summary>
    public bool IsElection(long time) => _elections.Exists(election => time >= election.Begin && time < election.End);

    /// <summary>Whether the node of an attempt was away, or its peers may not have reconnected yet.</summary>
    public bool IsCutOff(Attempt attempt) => _absences.Exists(absence => absence.Node == attempt.Node
        && attempt.Completion.Time >= absence.Begin && attempt.Invocation.Time < absence.Rejoined);

    /// <summary>
    /// The time in which a majority ran, was connected, and was left alone by faults and rollout steps.
    /// </summary>
    public Stretches FindMajority()
    {
        var leadership = new Leadership(_run.Timeline);
        var away = _absences.Concat(Absences.FindLags(_run)).ToList();
        var moments = away.SelectMany(absence => new[] { absence.Begin, absence.Rejoined }).Order().ToList();
        var withoutQuorum = moments.Zip(moments.Skip(1)).Where(span => _run.Nodes.Length <= 2 * away
            .Where(absence => absence.Begin <= span.First && span.First < absence.Rejoined)
            .DistinctBy(absence => absence.Node).Count());

        // A fault is recorded before it strikes, so not even a write shows that its leader has been replaced.
        var successions = _absences
            .Where(absence => absence.End > absence.Begin && leadership.MayLead(absence.Node, absence.Begin))
            .Select(absence => (absence.Begin, FindLeader(absence.Begin, _ => false)));
        var disturbances = Period.Faults(_run.Timeline).Where(fault => !fault.Does(FaultActions.SparesOthers))
            .Concat(Period.Steps(_run.Timeline))
            .Select(SpanOf);
        List<(long Begin, long End)> gaps = [.. disturbances, .. withoutQuorum];
        if (!_changes.Exists(change => change.Data is GroupLeaderSeen))
            return new Stretches([.. _unobserved, .. _elections, .. successions, .. gaps.Select(Settle)]);

        // Several groups elect one by one, and the first leader says nothing about the others: they get all the time.
        gaps.AddRange(_changes.Select(change => (change.Time, change.Time)));
        gaps.AddRange(successions.Select(succession => (succession.Begin, succession.Begin)));
        return new Stretches([.. _unobserved, .. gaps.Select(Extend)]);

        (long, long) Extend((long Begin, long End) gap) =>
            gap.End == long.MaxValue ? gap : (gap.Begin, gap.End + _timeout);
    }

    private static (long Begin, long End) SpanOf(Period period) => (period.Begin, period.End ?? long.MaxValue);

    private static IEnumerable<(long Begin, long End)> FindPauses(RunRecord run) => SuiteStalls.Find(run).Concat(
        from entry in run.Timeline
        let paused = entry.Data as KeyOperationCaptured
        where paused is not null
        select (entry.Time - (long)(paused.Seconds * Second), entry.Time));

    private static IEnumerable<(long Begin, long End)> FindHolds(List<Attempt> attempts)
    {
        var sent = attempts.OrderBy(attempt => attempt.Invocation.Time).ToList();
        var usual = sent.Zip(sent.Skip(1), (one, next) => next.Invocation.Time - one.Invocation.Time)
            .Order().ElementAtOrDefault((sent.Count - 1) / 2);
        var busyUntil = 0L;
        foreach (var attempt in sent)
        {
            if (attempt.Invocation.Time - busyUntil > Math.Max(Second, HeldIntervals * usual))
                yield return (busyUntil, attempt.Invocation.Time);
            busyUntil = Math.Max(busyUntil, attempt.Completion.Time);
        }

        yield return (busyUntil, long.MaxValue);
    }

    private (long Begin, long End) Settle((long Begin, long End) gap) =>
        gap.End == long.MaxValue ? gap : (gap.Begin, FindLeader(gap.End, _ => true));

    private long FindLeader(long time, Predicate<Attempt> showsLeader)
    {
        var seen = _changes.Find(change => change.Time >= time && Leadership.LeaderAfter(change) is not null)?.Time;
        var served = _successes.Find(attempt => attempt.Invocation.Time >= time && showsLeader(attempt));
        return Math.Min(time + _timeout, Math.Min(seen ?? long.MaxValue, served?.Completion.Time ?? long.MaxValue));
    }
}
