using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Runs;

/// <summary>
/// The stretches of a run in which every request is owed an answer: no fault is active, every node runs, and the
/// cluster has shown since the last disturbance that it has a leader, or has had ample time to elect one.
/// </summary>
internal sealed class HealthyTime
{
    private const long Second = 1_000_000_000;

    /// <summary>
    /// A cluster gets this long to elect a leader, or several of its measured elections if that is longer.
    /// </summary>
    private const long MinElectionTime = 10 * Second;

    private const int Elections = 3;

    private readonly List<(long Begin, long End)> _stretches = [];
    private readonly List<(long Begin, long End)> _elections = [];

    public HealthyTime(RunRecord run, List<Attempt> attempts)
    {
        var measured = run.Timeline.Select(entry => entry.Data).OfType<NodeProfiled>().FirstOrDefault();
        var timeout = Math.Max(MinElectionTime, (long)(Elections * (measured?.ElectionMilliseconds ?? 0) * 1e6));
        var changes = run.Timeline.Where(Leadership.IsChange).ToList();
        var successes = attempts.FindAll(attempt => attempt.IsOk);
        var gaps =
            from gap in FindDisturbances(run, successes)
                .Prepend((Begin: 0, End: attempts.FirstOrDefault()?.Invocation.Time ?? 0))
            select gap.End == long.MaxValue ? gap : (gap.Begin, End: FindLeader(gap.End, needsWrite: false));

        // A deposed leader may still serve reads, so only a write shows that a lost leader has a successor.
        _elections.AddRange(
            from change in changes
            where Leadership.LeaderAfter(change) is null
            select (change.Time, FindLeader(change.Time, needsWrite: true)));
        var (begin, last) = (0L, attempts.LastOrDefault()?.Completion.Time ?? 0);
        foreach (var gap in gaps.Concat(_elections).Append((Begin: last, End: long.MaxValue)).Order())
        {
            if (gap.Begin > begin)
                _stretches.Add((begin, gap.Begin));
            begin = Math.Max(begin, gap.End);
        }

        long FindLeader(long time, bool needsWrite)
        {
            var seen = changes.Find(change => change.Time >= time && Leadership.LeaderAfter(change) is not null)?.Time;
            var served = successes.Find(one => one.Invocation.Time >= time && (one.HasCommitted || !needsWrite));
            return Math.Min(time + timeout, Math.Min(seen ?? long.MaxValue, served?.Completion.Time ?? long.MaxValue));
        }
    }

    /// <summary>Whether the cluster was seen without a leader, and still had time to elect one.</summary>
    public bool IsElection(long time) => _elections.Exists(election => time >= election.Begin && time < election.End);

    /// <summary>Whether an attempt lies within one stretch, and begins at least so many nanoseconds into it.</summary>
    public bool Contains(Attempt attempt, long after = 0)
    {
        foreach (var (begin, end) in _stretches)
        {
            if (attempt.Completion.Time <= end)
                return attempt.Invocation.Time >= begin + after;
        }

        return false;
    }

    /// <summary>The healthy nanoseconds between two moments.</summary>
    public long Between(long begin, long end) =>
        _stretches.Sum(stretch => Math.Max(0, Math.Min(end, stretch.End) - Math.Max(begin, stretch.Begin)));

    private static IEnumerable<(long Begin, long End)> FindDisturbances(RunRecord run, List<Attempt> successes)
    {
        foreach (var fault in Period.Faults(run.Timeline))
            yield return (fault.Begin, fault.End ?? long.MaxValue);
        foreach (var stall in SuiteStalls.Find(run))
            yield return stall;
        foreach (var entry in run.Timeline)
        {
            if (entry.Data is KeyOperationCaptured paused)
                yield return (entry.Time - (long)(paused.Seconds * Second), entry.Time);
        }

        foreach (var node in run.Nodes)
        {
            long? down = null;
            foreach (var entry in run.Timeline.Where(entry => entry.Nodes.Contains(node)))
            {
                if (IsUp(run, node, entry) is not { } isUp)
                    continue;

                // An exit is noticed late, that of a lost host only once it is back. It dates from the last answer.
                down ??= entry.Data is NodeExited
                    ? successes.FindLast(one => one.Node == node && one.Completion.Time < entry.Time)?.Completion.Time
                    : null;
                down ??= entry.Time;
                if (!isUp)
                    continue;
                yield return (down.Value, entry.Time);
                down = null;
            }

            if (down is { } since)
                yield return (since, long.MaxValue);
        }
    }

    /// <summary>Whether a node runs as a full member after an event; null if the event does not tell.</summary>
    private static bool? IsUp(RunRecord run, string node, RunEvent entry) => entry.Data switch
    {
        NodeStarted start => start.Result == StartResult.Ready
            && entry.Name != StartReason.Newcomer
            && !NodeStops.HasSpoiltDisk(run, node, entry.Time),
        NodeExited => false,
        MembershipChanged { Failure: null } change => change.Role == MemberRole.Voter,
        _ => null,
    };
}
