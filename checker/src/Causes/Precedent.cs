using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Checker.Evidence;

namespace Elastickv.Jepsen.Checker.Causes;

/// <summary>Describes the fault and the rollout step that most recently preceded a given time.</summary>
internal static class Precedent
{
    /// <summary>
    /// Describes the last fault and the last rollout step that began by <c>time</c>; null if none had.
    /// </summary>
    /// <param name="time">Nanoseconds since the start of the run.</param>
    public static string? Of(ImmutableArray<RunEvent> timeline, long time)
    {
        var last = new[] { Period.Faults(timeline), Period.Steps(timeline) }
            .Select(periods => periods.LastOrDefault(period => period.Begin <= time))
            .OfType<Period>();
        return string.Join(" and ", last.Select(period => Describe(period, time))) is { Length: > 0 } text ? text : null;
    }

    private static string Describe(Period period, long time)
    {
        var name = string.Join(' ', [period.Name, .. period.Nodes]);
        return period.Covers(time)
            ? string.Create(CultureInfo.InvariantCulture, $"{name} (since {period.Begin / 1e9:0.0} s)")
            : string.Create(CultureInfo.InvariantCulture, $"{name} (over at {period.End / 1e9:0.0} s)");
    }
}
