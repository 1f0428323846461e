using Elastickv.Jepsen.Checker.Consistency.Redis;
using Elastickv.Jepsen.Checker.Explanations.Replay;
using Elastickv.Jepsen.Checker.Explanations.Writes;

namespace Elastickv.Jepsen.Checker.Explanations.Races;

/// <summary>
/// Finds the pairs of requests on a key that should have conflicted, and tells from their entries why they did not. A
/// pair that fits none of the <see cref="RaceReason"/>s is no race, so its effects stay violations.
/// </summary>
internal sealed class RaceFinder(KeyLog log)
{
    private LogReplay Replay => log.All.Replay;

    /// <summary>The races in log order.</summary>
    public List<Race> Find()
    {
        var requests = log.Requests.ToList();
        return
        [
            .. from unaware in requests
               where unaware.Start < unaware.Commit
               let span = log.All.SpanOf(unaware)
               from missed in requests
               where missed != unaware && MayHaveMissed(unaware, missed)
               from rows in log.ChangesBy(missed)
               let reason = FindReason(unaware, missed, rows.Key, rows)
               where reason is not null
               orderby span.After
               select new Race(reason.Value, rows.Key, missed, unaware),
        ];
    }

    private static bool Uses(IEnumerable<string> rows, string owner, bool asFence = false) =>
        rows.Any(row => (!asFence || RowName.IsFence(row)) && RowName.OwnerOf(row) == owner);

    private static IEnumerable<string> RowsOf(IEnumerable<LoggedRequest> entries) =>
        entries.SelectMany(entry => entry.Rows.Select(row => row.Key).Concat(entry.Reads));

    private bool MayHaveMissed(LoggedRequest unaware, LoggedRequest missed)
    {
        if (missed.Commit <= unaware.Start)
        {
            return missed.IsLate && Replay.GroupOf(missed) == Replay.GroupOf(unaware)
                && Replay.LandedBelow(missed, unaware) && Overlap(unaware, missed);
        }

        var entry = Replay.ChecksOf(unaware).FirstOrDefault(one => Replay.GroupOf(one) == Replay.GroupOf(missed));
        return (entry is null ? missed.Commit < unaware.Commit : missed.Order < entry.Order)
            && Overlap(unaware, missed);
    }

    /// <summary>To miss a write that was acknowledged before the request began is a stale read.</summary>
    private bool Overlap(LoggedRequest unaware, LoggedRequest missed) =>
        log.SendersOf(unaware) is var senders
        && (senders.Count == 0 || senders.Exists(one => one.Invocation.Index < log.All.SpanOf(missed).Before));

    private RaceReason? FindReason(
        LoggedRequest unaware, LoggedRequest missed, string key, IEnumerable<Mutation> changed)
    {
        var entries = Replay.ChecksOf(unaware).ToList();
        var isListed = Uses(RowsOf(entries), key);
        if (missed.Commit <= unaware.Start)
        {
            // Where a simple operation overwrites all the data that it missed, LostUpdates knows the exact effect.
            var isMixed = changed.Any(row => !RowName.Of(row).IsData || !unaware.Rows.Exists(own => own.Key == row.Key))
                || log.SendersOf(unaware).Exists(RedisKeys.AreNamedBy);
            return isMixed && (isListed || IsSentAs(RedisHistory.Script)) ? RaceReason.LateCommit : null;
        }

        if (!isListed && IsSentAs(RedisHistory.Script))
            return RaceReason.ScriptRead;
        if (entries.Find(one => Replay.GroupOf(one) == Replay.GroupOf(missed)) is not { } entry)
        {
            // The check outside the log does see what was applied before the request took its locks.
            var wasOpen = log.All.SpanOf(missed).Before > log.All.SpanOf(entries[0]).After;
            return wasOpen && IsSentAs(RedisHistory.Multi) ? RaceReason.OtherGroup : null;
        }

        // The replay refuses such a request unless the row is hidden.
        if (RowsOf([entry]).Intersect(missed.Written.Select(one => one.Row.Key), StringComparer.Ordinal).Any())
            return RaceReason.LongerName;
        var shapes = log.ShapesOf(key, missed);
        if (Uses(entry.Rows.Select(row => row.Key), key))
            return IgnoresFences(unaware, key) || IgnoresFences(missed, key) ? RaceReason.NoFence : null;
        return entry.Reads.Contains(RowName.StringPrefix + key) && !shapes.ExistsBefore(missed)
            && IsSentAs(RedisHistory.Multi)
                ? RaceReason.AbsentKey
                : null;

        bool IsSentAs(string function) =>
            log.SendersOf(unaware).Exists(one => one.Invocation.Function == function && KeyLog.Names(one, key));
    }

    /// <summary>What adds to a list, hash, set or sorted set uses the fences. If it does not, that is new.</summary>
    private bool IgnoresFences(LoggedRequest request, string key) =>
        log.SendersOf(request).Exists(RedisKeys.AreNamedBy)
        && !Uses(RowsOf(Replay.ChecksOf(request)), key, asFence: true)
        && !log.ChangesBy(request)[key].Any(row => row.Value is not null && RowName.Of(row).Family
            is RowFamily.ListItem or RowFamily.HashField or RowFamily.SetMember or RowFamily.Score);
}
