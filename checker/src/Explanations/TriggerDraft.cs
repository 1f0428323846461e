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
    /// Drafts a trigger from all events of a kind that occurred shortly before or among the findings. Returns null if
    /// no such event precedes them.
    /// </summary>
    public static IssueTrigger? Create(
        IEnumerable<(CausePart Part, ImmutableArray<RunEvent> Timeline)> seen, TriggerEvent kind, bool anyNode)
    {
        var (names, longest) = (new SortedSet<string>(StringComparer.Ordinal), 0L);
        foreach (var (part, timeline) in seen)
        {
            if (part is not { From: { } first, Until: { } last })
                return null;
            var near = (kind == TriggerEvent.Fault ? Period.Faults(timeline) : Period.Steps(timeline))
                .Select(period => period with { End = period.End ?? timeline[^1].Time })
                .Where(period => period.Begin <= last && period.End + MaxTriggerAge >= first)
                .Where(period => anyNode || (!part.Nodes.IsEmpty && part.Nodes.All(period.Nodes.Contains)))
                .ToList();
            if (!near.Exists(period => period.Begin <= first))
                return null;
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
    }
}
