using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Runs.Requests;

/// <summary>
/// Finds long streaks in which every request of a command or key fails, as behind a lock that is never released.
/// Contention or load would let some requests succeed.
/// </summary>
internal static class Blockages
{
    private const long Second = 1_000_000_000;

    /// <summary>
    /// A streak of failed requests counts as a blockage only if it lasts <c>Seconds</c> and has <c>Moments</c>
    /// one-second bursts.
    /// </summary>
    private const int Seconds = 10, Moments = 3;

    /// <summary>
    /// Returns the entries with blocked requests flagged. Their reason becomes <c>Unexplained</c>, unless the streak
    /// is too short without the failures that a starved machine explains.
    /// </summary>
    public static List<AccountEntry> Mark(List<AccountEntry> entries, RequestAccount account, RunRecord run)
    {
        var attempts = account.Attempts;
        var stalls = SuiteStalls.Find(run).ToList();
        var transient = entries.Where(one => IsTransient(one) && !IsOneOfManySlow(one, account.Traffic))
            .Where(one => !stalls.Exists(stall => stall.Begin < one.Time && one.Attempt.Invocation.Time < stall.End))
            .DistinctBy(IndexOf).ToDictionary(IndexOf);
        var adopted = entries.Where(one => one.IsAdoptedAnswer).DistinctBy(IndexOf).ToDictionary(IndexOf);
        if (transient.Count + adopted.Count < Moments)
            return entries;
        var blocked = attempts.GroupBy(one => (one.Node, one.Command)).AsEnumerable<IEnumerable<Attempt>>()
            .Concat(attempts.GroupBy(one => (one.Key, one.Request.Writes)))
            .SelectMany(route => FindStreaks(route, transient))
            // An error that is accepted as a normal reply may be all that one command gets, but not all that every
            // write gets.
            .Concat(attempts.GroupBy(one => one.Request.Writes).SelectMany(access => FindStreaks(access, adopted)))
            .Where(IsLong)
            .ToList();
        var suspected = blocked.SelectMany(streak => streak.Select(IndexOf)).ToHashSet();

        // On a starved machine a heavy request can time out, or find every slot taken, again and again.
        var proven = blocked.Where(streak => IsLong(streak.FindAll(entry => !IsStarved(entry, run))))
            .SelectMany(streak => streak.Select(IndexOf))
            .ToHashSet();
        return entries.ConvertAll(entry => !suspected.Contains(IndexOf(entry)) ? entry : entry with
        {
            Reason = proven.Contains(IndexOf(entry)) ? Reason.Unexplained : Reason.StarvedMachine,
            Detail = entry.Reason == Reason.StarvedMachine && !proven.Contains(IndexOf(entry))
                ? entry.Detail
                : "none got through",
            IsBlocked = true,
        });
    }

    private static bool IsLong(List<AccountEntry> streak) =>
        Tolerance.CountBursts(streak) >= Moments && Measure(streak) >= Seconds * Second;

    private static bool IsStarved(AccountEntry entry, RunRecord run) => entry.Reason == Reason.StarvedMachine
        || (entry.Meaning == ErrorMeaning.Busy
            && Starvation.Find(run, entry.Attempt.Invocation.Time, entry.Time) is not null);

    /// <summary>
    /// Returns the nanoseconds during which any of these failed requests was in flight. Each request counts as lasting
    /// at least one second.
    /// </summary>
    private static long Measure(List<AccountEntry> streak)
    {
        var (total, until) = (0L, long.MinValue);
        foreach (var entry in streak)
        {
            total += entry.Time - Math.Max(until, Math.Min(entry.Attempt.Invocation.Time, entry.Time - Second));
            until = entry.Time;
        }

        return total;
    }

    /// <summary>
    /// Checks whether most concurrent successful requests took at least a quarter as long as this one. Under such load,
    /// one key can time out repeatedly by chance.
    /// </summary>
    private static bool IsOneOfManySlow(AccountEntry entry, Traffic traffic) => entry.Reason != Reason.Lawful
        && traffic.FindConcurrent(entry.Attempt).Where(other => other.IsOk)
            .Sum(other => other.Latency * 4 >= entry.Attempt.Latency ? 1 : -1) > 0;

    private static long IndexOf(AccountEntry entry) => entry.Attempt.Completion.Index;

    private static bool IsTransient(AccountEntry entry) => entry.Attempt.HasFailed && entry
        is { Reason: Reason.StarvedMachine }
        or { WaitedForCpu: true }
        or { Reason: Reason.Lawful, Meaning: ErrorMeaning.Conflict or ErrorMeaning.Busy };

    private static IEnumerable<List<AccountEntry>> FindStreaks(
        IEnumerable<Attempt> route, Dictionary<long, AccountEntry> transient)
    {
        var streak = new List<AccountEntry>();
        foreach (var attempt in route)
        {
            if (transient.TryGetValue(attempt.Completion.Index, out var entry))
                streak.Add(entry);
            if (attempt.HasFailed || streak.Count == 0)
                continue;
            yield return streak;
            streak = [];
        }

        yield return streak;
    }
}
