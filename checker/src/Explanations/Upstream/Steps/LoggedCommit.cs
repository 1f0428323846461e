using System.Text;
using Elastickv.Jepsen.Checker.Explanations.Replay;
using Elastickv.Jepsen.Checker.Explanations.Writes;

namespace Elastickv.Jepsen.Checker.Explanations.Steps;

/// <summary>One committed write, with its entries in all Raft groups.</summary>
/// <param name="entries">Its one-phase entry, or its COMMITs.</param>
/// <param name="checks">The entries at which it was checked for conflicts: the same one, or its PREPAREs.</param>
internal sealed class LoggedCommit(List<LoggedRequest> entries, List<LoggedRequest> checks)
{
    public List<LoggedRequest> Entries => entries;

    public List<LoggedRequest> Checks => checks;

    public ulong Snapshot => entries[0].Start;

    public ulong Timestamp => entries[0].Commit;

    public bool IsTwoPhase => entries[0].Phase == RequestPhase.Commit;

    /// <summary>
    /// Whether a Raft group had already applied an equal or higher timestamp when this commit was prepared or applied.
    /// </summary>
    public bool IsLate => checks.Exists(check => Timestamp <= check.HighestBefore);

    public List<Mutation> Stored { get; private init; } =
        [.. entries.SelectMany(entry => entry.Written, (_, one) => one.Row)];

    /// <summary>The rows that the commit proposed but never stored, each with the reason found in the log.</summary>
    public List<(Mutation Row, DropReason Reason)> Dropped { get; private init; } = [];

    /// <summary>
    /// Whether another transaction had the same primary key and start timestamp, so that their rows may be mixed.
    /// </summary>
    public bool IsMixed { get; init; }

    public IEnumerable<Mutation> Proposed => Stored.Concat(Dropped.Select(one => one.Row));

    /// <summary>The keys in the commit's read and write sets, which are checked for conflicts.</summary>
    public IEnumerable<string> ConflictKeys =>
        checks.SelectMany(entry => entry.Rows.Select(row => row.Key).Concat(entry.Reads));

    public HashSet<string> ClientKeys =>
        field ??= Proposed.Select(row => RowName.OwnerOf(row.Key)).ToHashSet(StringComparer.Ordinal);

    /// <summary>Returns all commits of a run in timestamp order.</summary>
    public static List<LoggedCommit> FindAll(LogReplay replay)
    {
        var single = replay.Requests
            .Where(one => one is { Phase: RequestPhase.OnePhase or RequestPhase.Commands, Rows.Count: > 0 })
            .Where(one => one.Outcome != RequestOutcome.Refused)
            .Select(FromEntry);
        var twoPhase = replay.Requests
            .Where(one => one.Phase is RequestPhase.Prepare or RequestPhase.Commit or RequestPhase.Abort)
            .GroupBy(one => one.Transaction)
            .SelectMany(phases => FromPhases(replay, [.. phases]));
        return [.. single.Concat(twoPhase).OrderBy(commit => commit.Timestamp)];
    }

    public LoggedCommit Keep(Predicate<Mutation> isKept) => new(entries, checks)
    {
        Stored = Stored.FindAll(isKept),
        Dropped = Dropped.FindAll(one => isKept(one.Row)),
        IsMixed = IsMixed,
    };

    private static LoggedCommit FromEntry(LoggedRequest entry)
    {
        var commit = new LoggedCommit([entry], [entry]);
        if (entry.Outcome != RequestOutcome.Applied)
            commit.Dropped.AddRange(entry.Rows.Select(row => (row, DropReason.SameTimestamp)));
        return commit;
    }

    private static IEnumerable<LoggedCommit> FromPhases(LogReplay replay, List<LoggedRequest> phases)
    {
        var prepares = phases.FindAll(one => one.Phase == RequestPhase.Prepare).ToLookup(replay.GroupOf);
        var isMixed = prepares.Any(same => same.Zip(same.Skip(1), AreRivals).Contains(true));
        var checks = prepares
            .SelectMany(
                same => same.Where(one => one.Outcome != RequestOutcome.Refused).TakeLast(isMixed ? int.MaxValue : 1))
            .ToList();
        foreach (var entries in phases.Where(
            one => one is { Phase: RequestPhase.Commit, Outcome: RequestOutcome.Applied })
            .GroupBy(one => one.Commit))
        {
            var commit = new LoggedCommit([.. entries], checks.Count > 0 ? checks : [.. entries]) { IsMixed = isMixed };
            checks.ForEach(prepare => commit.AddUnwritten(replay, prepare));
            yield return commit;
        }

        // A retry can have the identity of its first attempt, but only if that was aborted whole and never committed.
        bool AreRivals(LoggedRequest first, LoggedRequest second) =>
            !second.Rows.Select(Spell).SequenceEqual(first.Rows.Select(Spell))
            && !IsUndone(first, phases.FindAll(one =>
                one.Order > first.Order && one.Order < second.Order && replay.GroupOf(one) == replay.GroupOf(first)));

        static bool IsUndone(LoggedRequest prepare, List<LoggedRequest> later) =>
            !later.Exists(one => one is { Phase: RequestPhase.Commit, Outcome: RequestOutcome.Applied })
            && prepare.Rows.TrueForAll(row =>
                later.Exists(one => one.Phase == RequestPhase.Abort && one.Rows.Exists(own => own.Key == row.Key)));

        static (string, string?) Spell(Mutation row) =>
            (row.Key, row.Value is null ? null : Encoding.Latin1.GetString(row.Value));
    }

    private void AddUnwritten(LogReplay replay, LoggedRequest prepare)
    {
        var (hidden, dropped) = (replay.DroppedRows(prepare, hidden: true), replay.DroppedRows(prepare));
        foreach (var row in prepare.Rows.Where(
            row => !Stored.Exists(one => one.Key == row.Key && one.HasValue(row.Value))))
        {
            if (IsMixed)
                Dropped.Add((row, DropReason.SharedIdentity));
            else if (hidden.Contains(row))
                Dropped.Add((row, DropReason.LockHidden));
            else if (dropped.Contains(row))
                Dropped.Add((row, prepare.Outcome == RequestOutcome.Skipped
                    ? DropReason.PrepareSkipped : DropReason.LockAborted));
            else if (replay.GroupOf(prepare).Rules.UnlockerOf(prepare, row.Key) is null)
                Stored.Add(row); // Its lock still holds it, and the next read commits it.
        }
    }
}
