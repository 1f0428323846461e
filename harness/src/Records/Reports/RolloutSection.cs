using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Checker.Evidence;

namespace Elastickv.Jepsen.Harness.Records.Reports;

/// <summary>Formats each rollout step's times, attempts and result.</summary>
internal static class RolloutSection
{
    public static IEnumerable<string> Lines(ImmutableArray<RunEvent> timeline)
    {
        foreach (var begin in timeline.Where(happened => happened.Kind == RunEventKind.RolloutBegin))
        {
            var later = timeline.Skip(timeline.IndexOf(begin)).Where(happened => happened.Name == begin.Name).ToList();
            var end = later.Find(happened => happened.Kind == RunEventKind.RolloutEnd);
            var attempts = later.TakeWhile(happened => happened.Kind != RunEventKind.RolloutEnd)
                .Count(happened => happened.Kind == RunEventKind.RolloutAttempt);
            var until = end is null ? "      " : EventText.Time(end);
            yield return string.Create(
                CultureInfo.InvariantCulture,
                $"{EventText.Time(begin)} – {until}  {begin.Name,-24} attempts {attempts,-2} {end?.Detail ?? "interrupted"}");
        }
    }
}
