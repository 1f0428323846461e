using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>Drafts a known issue's trigger from the events that preceded its findings in each run.</summary>
internal static class TriggerDraft
{
    /// <summary>
    /// The factor by which a drafted trigger's duration exceeds the observed one, before adding <see cref="Slack"/>
    /// seconds.
    /// </summary>
    private const int Margin = 2;

    private const int Slack = 3;

    /// <summary>An event that ended longer ago than this, in nanoseconds, is not taken for a trigger.</summary>
    private const long MaxTriggerAge = 15_000_000_000;

    /// <summary>
    /// Drafts a trigger from the events of a kind that occurred shortly before or among the findings. Returns null if
    /// no such event precedes them.
    /// </summary>
    /// <param name="isNarrow">
    /// Whether to name only one event of each run: the nearest before the first finding, preferring one that all share.
    /// </param>
    public static IssueTrigger? Create(
        List<(CausePart Part, ImmutableArray<RunEvent> Timeline)> seen, TriggerEvent kind, bool anyNode, bool isNarrow)
    {
        if (seen.Exists(one => one.Part is not { From: not null, Until: not null }))
            return null;
        var runs = seen.ConvertAll(one => (
            First: one.Part.From!.Value, Last: one.Part.Until!.Value, Near: ListNear(one.Part, one.Timeline)));
        var (names, longest) = (new SortedSet<string>(StringComparer.Ordinal), 0L);
        foreach (var (first, last, all) in runs)
        {
            var nearest = all.Where(period => period.Begin <= first)
                .OrderBy(period => (IsShared(period.Name), Math.Min(period.End!.Value, first), period.Begin))
                .Select(period => period.Name).LastOrDefault();
            if (nearest is null)
                return null;
            var near = all.FindAll(period => !isNarrow || period.Name == nearest);
            names.UnionWith(near.Select(period => period.Name));

            // Findings may lie anywhere between the first and the last, so every gap between two events is covered.
            longest = near.Select(period => period.Begin - 1).Where(time => time >= first).Append(last)
                .Select(time => time - near.Where(period => period.Begin <= time).Max(period => period.End!.Value))
                .Append(longest)
                .Max();
        }

        return new IssueTrigger(kind)
        {
            Name = [.. names],
            Seconds = Math.Ceiling(longest * Margin / 1e9) + Slack,
            AnyNode = anyNode,
        };

        bool IsShared(string name) =>
            runs.TrueForAll(run => run.Near.Exists(period => period.Name == name && period.Begin <= run.First));

        List<Period> ListNear(CausePart part, ImmutableArray<RunEvent> timeline) =>
        [
            .. (kind == TriggerEvent.Fault ? Period.Faults(timeline) : Period.Steps(timeline))
                .Select(period => period with { End = period.End ?? timeline[^1].Time })
                .Where(period => period.Begin <= part.Until && period.End + MaxTriggerAge >= part.From)
                .Where(period => anyNode || (!part.Nodes.IsEmpty && part.Nodes.All(period.Nodes.Contains))),
        ];
    }
}
