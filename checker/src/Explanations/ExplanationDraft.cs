using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>Drafts the narrowest explanations that cover a cause, with a margin for its next occurrence.</summary>
public static class ExplanationDraft
{
    /// <summary>Counts and times may be this many times what was seen.</summary>
    private const int Margin = 2;

    /// <summary>An event that ended longer ago than this, in nanoseconds, is not taken for the trigger.</summary>
    private const long Reach = 15_000_000_000;

    /// <summary>
    /// Returns none if the cause does not list all of its findings; it can then be known only by its symptom.
    /// </summary>
    public static ImmutableArray<IssueExplanation> Create(Cause cause, ImmutableArray<RunEvent> timeline)
    {
        if (cause.Parts.Any(part => part.Truncated))
            return [];

        // Disk checkers list different samples of the same damage, so each may also have what another has listed.
        return
        [
            .. cause.Parts.Where(part => part.From is not null).Select(Explain),
            .. from part in cause.Parts
               where part.From is null
               group part.Findings by part.Signature into counts
               select Explain(new CausePart(counts.Key, "", counts.Sum())),
        ];

        IssueExplanation Explain(CausePart part) => part.Signature.StartsWith(Cause.NodeDown, StringComparison.Ordinal)
            ? new NodeDownExplanation { Signature = [part.Signature], When = FindTrigger(part, timeline) }
            : new FindingsExplanation
            {
                Signature = [part.Signature],
                Checker = part.Checker.Length > 0 ? part.Checker : null,
                When = FindTrigger(part, timeline),
                AtMost = part.Findings * Margin,
            };
    }

    /// <summary>
    /// The last fault or rollout step before the first finding, lasting until well after the last finding.
    /// </summary>
    private static IssueTrigger? FindTrigger(CausePart part, ImmutableArray<RunEvent> timeline)
    {
        if (part is not { From: { } first, Until: { } last })
            return null;
        var (kind, period) = Period.Faults(timeline).Select(fault => (TriggerEvent.Fault, Period: fault))
            .Concat(Period.Steps(timeline).Select(step => (TriggerEvent.Step, Period: step)))
            .Where(before => before.Period.Covers(first, Reach))
            .OrderBy(before => before.Period.Nodes.Any(part.Nodes.Contains))
            .ThenBy(before => before.Period.Begin)
            .LastOrDefault();
        return period is null ? null : new IssueTrigger(kind)
        {
            Name = [period.Name],
            Seconds = Math.Ceiling(Math.Max(0, last - (period.End ?? timeline[^1].Time)) * Margin / 1e9) + 1,
            AnyNode = part.Nodes.IsEmpty || !part.Nodes.All(period.Nodes.Contains),
        };
    }
}
