using Elastickv.Jepsen.Checker.Explanations.Steps;
using Elastickv.Jepsen.Checker.Explanations.Writes;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Explanations.Damage;

/// <summary>
/// Uses the Raft log to find a key's commits that were partly applied or missed a concurrent write. Reply values are
/// not examined.
/// </summary>
internal sealed class DamageFinder(CommitIndex index, LoggedWrites log, KeyRows rows)
{
    /// <summary>The number of preceding commits examined as possibly concurrent.</summary>
    private const int MaxConcurrentCommits = 32;

    private readonly List<Attempt> _operations = [.. log.OperationsOn(rows.Key)];

    private bool HasTransactions => _operations[0].Invocation.Function == FunctionName.Txn;

    public List<KeyDamage> Find() =>
        [.. Enumerable.Range(0, rows.Commits.Count).SelectMany(FindInCommit), .. _operations.SelectMany(FindInReads)];

    private static IEnumerable<string> FindChanged(LoggedCommit commit) => commit.Entries
        .SelectMany(entry => entry.Written)
        .Where(one => !RowName.IsFence(one.Row.Key) && !one.Row.HasValue(one.Previous?.Row.Value))
        .Select(one => one.Row.Key);

    /// <summary>
    /// Checks whether a commit recreated a concurrently created queue, starting a new generation without its messages.
    /// </summary>
    private static bool CreatesQueueAgain(LoggedCommit commit, LoggedCommit missed) =>
        missed.Entries.SelectMany(entry => entry.Written).Any(one =>
            RowName.Is(one.Row.Key, RowFamily.Queue) && one.Previous?.Row.Value is null)
        && FindChanged(commit).Any(row => RowName.Is(row, RowFamily.QueueGeneration));

    private IEnumerable<KeyDamage> FindInCommit(int position)
    {
        var commit = rows.Commits[position];
        var from = index.SpanOf(commit).After;
        if (commit.IsMixed)
            yield return new KeyDamage(StepEffects.Of(DropReason.SharedIdentity), from);
        foreach (var reason in commit.Dropped.Select(one => one.Reason).Distinct()
            .Where(_ => rows.IsDamagedBy(position)))
            yield return new KeyDamage(StepEffects.Of(reason), from);

        foreach (var (missed, reason) in FindMissed(commit, position))
        {
            // A late commit was only possibly missed, so it is not blamed for the damage of dropped rows. Where it was
            // overwritten whole, LostUpdates knows the effect.
            var overwritten = FindChanged(missed).ToLookup(row =>
                commit.Stored.Exists(own => own.Key == row && RowName.Of(own).IsData));
            if (reason == RaceReason.LateCommit
                && (HasTransactions || commit.Dropped.Count > 0 || !overwritten.Contains(false)))
                continue;
            var since = Math.Min(from, index.SpanOf(missed).After);
            if (rows.IsDamagedBy(position) || CreatesQueueAgain(commit, missed)
                || (reason == RaceReason.LongerName && overwritten.Contains(true)))
                yield return new KeyDamage(StepEffects.Of(reason), since);
            else if (commit.ConflictKeys.Intersect(FindChanged(missed), StringComparer.Ordinal).Any())
                yield return new KeyDamage(
                    StepEffects.Of(reason), since, [.. FindSenders(commit), .. FindSenders(missed)]);
        }
    }

    /// <summary>
    /// Finds the writes to this key that a transaction missed while only reading the key. Such a transaction is absent
    /// from the key's commit list.
    /// </summary>
    private IEnumerable<KeyDamage> FindInReads(Attempt transaction) =>
        from commit in HasTransactions ? index.CommitsBy(transaction) : []
        where !rows.Commits.Exists(own => own.Entries == commit.Entries)
        from race in FindMissed(commit, rows.Commits.FindLastIndex(one => one.Timestamp < commit.Timestamp) + 1)
        where race.Missed.Timestamp > commit.Snapshot
        select new KeyDamage(StepEffects.Of(race.Reason), transaction.Invocation.Index, [transaction]);

    private IEnumerable<(LoggedCommit Missed, RaceReason Reason)> FindMissed(LoggedCommit commit, int position)
    {
        long? began = null;
        for (var at = Math.Max(0, position - MaxConcurrentCommits); at < position && commit.Snapshot < commit.Timestamp; at++)
        {
            var missed = rows.Commits[at];
            if (missed.Timestamp <= commit.Snapshot && !index.MayLandBelow(missed, commit))
                continue;

            // To miss a write that was acknowledged before the request began is a stale read.
            began ??= FindSenders(commit).Min(one => (long?)one.Invocation.Index) ?? index.SpanOf(commit).After;
            if (began < index.SpanOf(missed).Before
                && RaceReasons.Find(index.Replay, commit, missed, function: null, missed.ClientKeys, rows.Before(at))
                    is { } reason
                && reason != RaceReason.NoFence)
                yield return (missed, reason);
        }
    }

    /// <summary>Returns the client operation behind a commit, or all possible ones if the sender is unknown.</summary>
    private List<Attempt> FindSenders(LoggedCommit commit) => index.SenderOf(commit) is { } known
        ? [known]
        : _operations.FindAll(one => one.Invocation.Function != FunctionName.Read
            && one.Completion.Type != OperationType.Fail && index.SpanOf(commit).Overlaps(one));
}
