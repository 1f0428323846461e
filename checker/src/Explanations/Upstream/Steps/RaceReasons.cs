using Elastickv.Jepsen.Checker.Consistency.Redis;
using Elastickv.Jepsen.Checker.Consistency.Services;
using Elastickv.Jepsen.Checker.Explanations.Replay;
using Elastickv.Jepsen.Checker.Explanations.Writes;
using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Checker.Explanations.Steps;

/// <summary>Determines from their log entries why two concurrent writes did not conflict.</summary>
internal static class RaceReasons
{
    /// <summary>Returns the known race that let one commit miss another, or null.</summary>
    /// <param name="unaware">The commit that missed a write.</param>
    /// <param name="function">The history function of the request behind <c>unaware</c>.</param>
    /// <param name="keys">The keys that both commits used.</param>
    /// <param name="before">The rows before <c>missed</c>.</param>
    public static RaceReason? Find(
        LogReplay replay, LoggedCommit unaware, LoggedCommit missed, string? function, IEnumerable<string> keys,
            RowSet before)
    {
        if (missed.Timestamp <= unaware.Snapshot)
            return RaceReason.LateCommit;
        if (unaware.Checks.Concat(missed.Checks).Any(entry => entry.OverlookedConflict))
            return RaceReason.LongerName;

        var shared = (
            from check in unaware.Checks
            from entry in missed.Entries
            where replay.GroupOf(check) == replay.GroupOf(entry)
                && unaware.ConflictKeys.Intersect(entry.Written.Select(one => one.Row.Key), StringComparer.Ordinal).Any()
            select entry.Order > check.Order
                && !entry.Written.Exists(one => check.Rows.Exists(row => row.Key == one.Row.Key))).ToList();
        if (shared.Count == 0)
        {
            return keys.Select(key => FindUnlisted(replay, function, unaware, missed, key, before))
                .FirstOrDefault(reason => reason is not null);
        }

        // Only a row that was merely read, and written after the check, can get past it.
        return shared.Contains(false) ? null
            : unaware.IsTwoPhase || missed.IsTwoPhase ? RaceReason.UnlockedRead
            : RaceReason.LateCommit;
    }

    private static RaceReason? FindUnlisted(
        LogReplay replay, string? function, LoggedCommit unaware, LoggedCommit missed, string key, RowSet before)
    {
        var isListed = unaware.ConflictKeys.Any(row => RowName.OwnerOf(row) == key);
        if (!isListed && function is RedisHistory.Script)
            return RaceReason.ScriptRead;
        if (function != ServiceHistory.Request && unaware.ClientKeys.Contains(key)
            && (IgnoresFences(unaware, key) || IgnoresFences(missed, key)))
            return RaceReason.NoFence;

        var checkedGroups = unaware.Checks.ConvertAll(replay.GroupOf);
        if (missed.Entries.Exists(entry => !checkedGroups.Contains(replay.GroupOf(entry))
            && entry.Written.Exists(one => RowName.OwnerOf(one.Row.Key) == key)))
            return RaceReason.OtherGroup;
        return function == RedisHistory.Multi && isListed && !unaware.ClientKeys.Contains(key) && before[key].IsEmpty
            ? RaceReason.AbsentKey
            : null;
    }

    /// <summary>
    /// Checks whether a commit ignores a key's fences (rows that force conflicts) and adds no collection element.
    /// Adding an element without fences would be a new bug.
    /// </summary>
    private static bool IgnoresFences(LoggedCommit commit, string key) =>
        !commit.ConflictKeys.Any(row => RowName.IsFence(row) && RowName.OwnerOf(row) == key)
        && !commit.Entries.SelectMany(entry => entry.Written).Any(one =>
            one.Row.Value is not null && !one.Row.HasValue(one.Previous?.Row.Value)
            && RowName.Of(one.Row)
                is { Family: RowFamily.ListItem or RowFamily.HashField or RowFamily.SetMember or RowFamily.Score } name
            && name.Name == key);
}
