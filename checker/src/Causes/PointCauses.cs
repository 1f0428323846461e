using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Causes;

/// <summary>
/// Annotates each cause with the last kill and sleeps that were injected at instrumented code points before it.
/// </summary>
internal static class PointCauses
{
    private const int NamedSleeps = 5;
    private const long Millisecond = 1_000_000;

    /// <summary>The delay with which polling may detect an injected sleep, in nanoseconds.</summary>
    private const long PollDelay = 100 * Millisecond;

    private const long SleepWindow = 2_000 * Millisecond;

    public static ImmutableArray<Cause> AddPoints(ImmutableArray<RunEvent> timeline, ImmutableArray<Cause> causes) =>
        [.. causes.Select(cause => cause.First.IsDoubt ? cause : AddPoints(timeline, cause))];

    private static Cause AddPoints(ImmutableArray<RunEvent> timeline, Cause cause)
    {
        if ((cause.Time ?? cause.First.Time) is not { } time)
            return cause;
        var (kills, sleeps) = (FindKills(timeline, cause, time), FindSleeps(timeline, time));
        if (kills.Count + sleeps.Count == 0)
            return cause;
        string?[] parts =
        [
            cause.After,
            .. kills.Select(kill => kill.Describe()),
            sleeps.Count == 0 ? null : $"sleeps at {string.Join(", ", sleeps.Select(at => $"{at.File}:{at.Line}"))}",
        ];
        return cause with
        {
            After = string.Join(" and ", parts.OfType<string>()),
            Points = [.. kills.Select(kill => kill.Point).Concat(sleeps).Select(point => point.Name)],
        };
    }

    /// <summary>
    /// Returns the last injected kill before <c>time</c>, preferring the cause's node. A kill during recovery is
    /// returned with the kill that preceded it.
    /// </summary>
    private static List<KilledAtPoint> FindKills(ImmutableArray<RunEvent> timeline, Cause cause, long time)
    {
        var earlier = timeline.Where(entry => entry.Data is KilledAtPoint && entry.Time <= time).ToList();
        var node = (earlier.FindLast(entry => entry.Nodes[0] == cause.First.Node) ?? earlier.LastOrDefault())?.Nodes[0];
        var kills = earlier.Where(entry => entry.Nodes[0] == node).Select(entry => (KilledAtPoint)entry.Data!).ToList();
        return [.. kills.Skip(kills.FindLastIndex(kill => !kill.InRecovery))];
    }

    /// <summary>
    /// Returns the code points at which sleeps were injected shortly before <c>time</c>, latest first.
    /// </summary>
    private static List<PointSite> FindSleeps(ImmutableArray<RunEvent> timeline, long time)
    {
        var recent =
            from entry in timeline
            from sleep in (entry.Data as SleptAtPoints)?.Sleeps ?? []
            let noticed = entry.Time - (sleep.MillisecondsAgo * Millisecond)
            where noticed <= time + PollDelay && noticed >= time - SleepWindow
            orderby noticed descending
            select sleep.Point;
        return [.. recent.Distinct().Take(NamedSleeps)];
    }
}
