using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Explanations.Replay;
using Elastickv.Jepsen.Checker.Explanations.Writes;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>A lock on a client's key that its coordinator left behind. Times are nanoseconds of the run.</summary>
internal sealed record OrphanedLock(string Key, long Begin, long End)
{
    /// <summary>The lock TTL in nanoseconds, before which no other transaction may roll the lock back.</summary>
    public const long Lifetime = 30_000_000_000;

    /// <summary>The maximum age, in nanoseconds, of a lock that is considered orphaned by a leader change.</summary>
    private const long CommitTime = 5_000_000_000;

    /// <summary>
    /// Finds the transaction locks in the Raft log that were taken just before a leader change, and how long each was
    /// held.
    /// </summary>
    public static List<OrphanedLock> FindInReplay(RunRecord run, LoggedWrites log)
    {
        var changes = run.Timeline.Where(Leadership.IsChange).Select(change => change.Time).ToList();
        var locks =
            from raft in log.Replay.Groups
            from prepare in raft.Requests
            where prepare is { Phase: RequestPhase.Prepare, Outcome: RequestOutcome.Applied }
            let taken = log.SpanOf(prepare)
            from row in prepare.Rows
            let unlocker = raft.Rules.UnlockerOf(prepare, row.Key)
            let end = unlocker is null ? long.MaxValue : TimeAt(log.SpanOf(unlocker).Before)
            where changes.Exists(time =>
                time >= TimeAt(taken.After) && time <= Math.Min(end, TimeAt(taken.Before) + CommitTime))
            select new OrphanedLock(RowName.OwnerOf(row.Key), TimeAt(taken.After), end);
        return [.. locks.Distinct()];

        long TimeAt(long index) => run.History[(int)Math.Min(index, run.History.Count - 1)].Time;
    }

    /// <summary>
    /// Infers orphaned locks from scripts' retry-limit errors in node logs, for use when the Raft log is incomplete.
    /// </summary>
    public static IEnumerable<OrphanedLock> FindInOutput(RunEvidence evidence) =>
        new IssueTrigger(TriggerEvent.Log) { Line = @"retry limit exceeded: key: (?<key>\w\S*): txn locked" }
            .FindWindows(evidence)
            .Select(line => new OrphanedLock(line.Key!, line.Begin - Lifetime, line.End + Lifetime));

    public bool Blocks(Attempt attempt) =>
        attempt.Invocation.Time <= End && attempt.Completion.Time >= Begin && attempt.MentionsKey(Key);
}
