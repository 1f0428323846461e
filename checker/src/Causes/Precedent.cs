using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Checker.Evidence;

namespace Elastickv.Jepsen.Checker.Causes;

/// <summary>What was done to the cluster at a moment, or last before it.</summary>
internal static class Precedent
{
    /// <summary>The fault that began last, under way or over, and the same of the rollout's steps; null before the first.</summary>
    /// <param name="timeline">What happened, in order of time.</param>
    /// <param name="time">Nanoseconds since the start of the run.</param>
    public static string? Of(ImmutableArray<RunEvent> timeline, long time)
    {
        var fault = Last(timeline, RunEventKind.FaultBegin, time);
        var step = Last(timeline, RunEventKind.RolloutBegin, time);
        string?[] parts = [fault is null ? null : Describe(timeline, fault, RunEventKind.FaultEnd, time), step is null ? null : Describe(timeline, step, RunEventKind.RolloutEnd, time)];
        return string.Join(" and ", parts.OfType<string>()) is { Length: > 0 } text ? text : null;
    }

    private static RunEvent? Last(ImmutableArray<RunEvent> timeline, string kind, long time) => timeline.LastOrDefault(happened => happened.Kind == kind && happened.Time <= time);

    /// <summary>Faults of one name may overlap; the details of their events begin with the id of their step.</summary>
    private static bool IsOfTheSame(RunEvent begin, RunEvent end) =>
        end.Name == begin.Name && (begin.Kind != RunEventKind.FaultBegin || end.Detail?.Split(':')[0] == begin.Detail);

    private static string Describe(ImmutableArray<RunEvent> timeline, RunEvent begin, string endKind, long time)
    {
        var name = string.Join(' ', [begin.Name, .. begin.Nodes]);
        var end = timeline.FirstOrDefault(happened => happened.Kind == endKind && IsOfTheSame(begin, happened) && happened.Time >= begin.Time);
        return end is null || end.Time >= time
            ? string.Create(CultureInfo.InvariantCulture, $"{name} (since {begin.Time / 1e9:0.0} s)")
            : string.Create(CultureInfo.InvariantCulture, $"{name} (over at {end.Time / 1e9:0.0} s)");
    }
}
