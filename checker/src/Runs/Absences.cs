using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Runs;

/// <summary>Finds when each node took no part in its cluster.</summary>
internal static class Absences
{
    /// <summary>
    /// The fraction of an outage's length that gRPC may take to reconnect afterwards, given its backoff factor of 1.6
    /// and 20 % jitter.
    /// </summary>
    private const double RedialShare = 0.75;

    /// <summary>The maximum gRPC reconnect backoff, 120 s plus jitter, in nanoseconds.</summary>
    private const long LongestRedial = 144_000_000_000;

    public static List<Absence> Find(RunRecord run, List<Attempt> successes)
    {
        var faults = Period.Faults(run.Timeline).RemoveAll(fault => !fault.Does(FaultActions.Disconnects));
        var absences = new List<Absence>();
        foreach (var node in run.Nodes)
        {
            var answers = successes.FindAll(attempt => attempt.Node == node);
            var cuts = faults.Where(fault => fault.Nodes.Contains(node))
                .Select(fault => (fault.Begin, End: fault.End ?? long.MaxValue));
            var (since, rejoined) = (0L, long.MinValue);
            foreach (var (begin, end) in FindDowntimes(run, node, answers).Concat(cuts).Order())
            {
                // The backoff keeps growing if the node leaves again before its peers have reached it.
                since = begin > rejoined ? begin : since;
                var answered = answers.Find(answer => answer.Invocation.Time >= end)?.Invocation.Time ?? long.MaxValue;
                var due = end == long.MaxValue ? end : RedialDeadline(since, end);
                rejoined = Math.Max(rejoined, Math.Min(answered, due));
                absences.Add(new Absence(node, begin, end, rejoined));
            }
        }

        return absences;
    }

    /// <summary>
    /// Returns, for each node, a time by which both it and a majority must have reconnected. Only outages begun by
    /// <c>time</c> count. Omits nodes that are still absent at <c>time</c>.
    /// </summary>
    public static Dictionary<string, long> FindReconnections(RunRecord run, long time) =>
        FindReconnections(run, time, Attempt.Pair(run.History, ClientRequest.Of).FindAll(attempt => attempt.IsOk));

    /// <summary>
    /// Returns each node's latest reconnection time, using only the given requests as evidence that a node was
    /// reachable.
    /// </summary>
    public static Dictionary<string, long> FindReconnections(RunRecord run, long time, List<Attempt> successes)
    {
        var absences = Find(run, successes).Where(absence => absence.Begin <= time)
            .ToLookup(absence => absence.Node, StringComparer.Ordinal);
        var own = run.Nodes.Where(node => absences[node].All(absence => absence.End <= time)).ToDictionary(
            node => node, node => absences[node].Select(FindRedial).DefaultIfEmpty().Max(), StringComparer.Ordinal);
        var majority = own.Values.Order().ElementAtOrDefault(run.Nodes.Length / 2);
        return own.ToDictionary(node => node.Key, node => Math.Max(node.Value, majority), StringComparer.Ordinal);

        // A peer that restarts begins with the shortest wait again.
        long FindRedial(Absence absence)
        {
            var oldestPeer = run.Nodes.Where(peer => peer != absence.Node).Min(peer => run.Timeline.LastOrDefault(
                entry => entry.Data is NodeStarted && entry.Time <= time && entry.Nodes.Contains(peer))?.Time);
            return Math.Min(absence.Rejoined, RedialDeadline(oldestPeer ?? 0, absence.End));
        }
    }

    /// <summary>
    /// The times in which a node waited for a snapshot. It may forward requests, but acknowledges no entry.
    /// </summary>
    public static IEnumerable<Absence> FindLags(RunRecord run) =>
        from due in run.Timeline
        where due.Data is RaftObserved { Change: RaftChange.SnapshotDue }
        from node in due.Nodes
        let end = run.Timeline.FirstOrDefault(entry => entry.Time > due.Time && HasCaughtUp(entry, node))?.Time
        select new Absence(node, due.Time, end ?? long.MaxValue, end ?? long.MaxValue);

    /// <summary>Checks whether an event shows that a node installed a snapshot or reached the commit index.</summary>
    public static bool HasCaughtUp(RunEvent entry, string? node) => entry.Nodes.Contains(node ?? "")
        && (entry.Data is SnapshotInstalled or RaftObserved { Change: RaftChange.SnapshotInstalled }
            || (entry.Data is ReplicaObserved replica && replica.Applied >= replica.Committed));

    public static long RedialDeadline(long left, long returned) =>
        returned + Math.Clamp((long)((returned - left) * RedialShare), 0, LongestRedial);

    private static IEnumerable<(long Begin, long End)> FindDowntimes(RunRecord run, string node, List<Attempt> answers)
    {
        long? down = null;
        foreach (var entry in run.Timeline.Where(entry => entry.Nodes.Contains(node)))
        {
            if (IsUp(run, node, entry) is not { } isUp)
                continue;

            // An exit is noticed late, that of a lost host only once it is back. It dates from the last answer.
            down ??= entry.Data is NodeExited
                ? answers.FindLast(answer => answer.Completion.Time < entry.Time)?.Completion.Time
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
