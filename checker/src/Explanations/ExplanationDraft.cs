using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>
/// Generates the matching rules of a known-issue entry from an observed failure, with a margin for future runs.
/// </summary>
internal static class ExplanationDraft
{
    /// <summary>The factor by which the drafted limit on findings exceeds the observed count.</summary>
    private const int Margin = 4;

    private const int MinFindingLimit = 20;

    /// <summary>
    /// Drafts known-issue rules that cover all occurrences of one bug. Returns none if it can be matched only by
    /// symptom.
    /// </summary>
    /// <param name="boundsOf">How the findings with a signature are limited.</param>
    public static ImmutableArray<IssueExplanation> Create(
        IReadOnlyList<CauseOccurrence> occurrences, Func<string, DraftBounds> boundsOf)
    {
        var seen = occurrences.SelectMany(one => one.Cause.Parts, (one, part) => (Part: part, one.Timeline)).ToList();
        if (seen.Exists(one => one.Part.Truncated || boundsOf(one.Part.Signature) == DraftBounds.None))
            return [];
        return
        [
            .. from one in seen
               group one by (one.Part.Signature, IsTimed: one.Part.From is not null || IsStop(one.Part)) into same
               select Explain([.. same], boundsOf(same.Key.Signature), occurrences),
        ];
    }

    private static IssueExplanation Explain(
        List<(CausePart Part, ImmutableArray<RunEvent> Timeline)> seen,
        DraftBounds bounds,
        IReadOnlyList<CauseOccurrence> occurrences)
    {
        var part = seen[0].Part;
        if (bounds < DraftBounds.Signature
            && seen.TrueForAll(one => one.Part.Steps?.All(WrongStepsExplanation.CanAccept) == true))
        {
            return new WrongStepsExplanation
            {
                Steps = [.. seen.SelectMany(one => one.Part.Steps ?? []).Distinct(StringComparer.Ordinal)],
            };
        }

        // A halt that only a log shows has no time, and as a rule repeats a recorded exit.
        var timed = seen.FindAll(one => one.Part.From is not null);
        var trigger = timed.Count == 0 || bounds >= DraftBounds.Signature ? null
            : (bounds == DraftBounds.Narrow ? TriggerDraft.Create(timed, TriggerEvent.Fault, anyNode: false) : null)
                ?? TriggerDraft.Create(timed, TriggerEvent.Fault, anyNode: true)
                ?? (IsStop(part) ? TriggerDraft.Create(timed, TriggerEvent.Step, anyNode: true) : null);
        if (IsStop(part))
            return new NodeDownExplanation { Signature = [part.Signature], When = trigger };

        // Disk checkers list different samples of the same damage, so each may also have what another has listed. But
        // an anomaly on a disk must not excuse those that clients see.
        var isAnomaly = MechanismCatalogue.All.Any(mechanism =>
            mechanism.Scope == MechanismScope.Key && mechanism.Name == part.Mechanism);
        var checker = (isAnomaly || timed.Count > 0) && seen.TrueForAll(one => one.Part.Checker == part.Checker)
            ? part.Checker
            : null;
        var most = occurrences.Max(occurrence => occurrence.AllParts
            .Where(other => other.Signature == part.Signature && (checker is null || other.Checker == checker))
            .Sum(other => other.Findings));
        // The limit applies to listed findings, so it would say nothing about a bug of which only a sample is listed.
        var isSample = seen.Exists(one => one.Part.Violations > one.Part.Findings);
        return new FindingsExplanation
        {
            Signature = [part.Signature],
            Checker = checker,
            When = trigger,
            WithEffects = isAnomaly,
            AtMost = bounds == DraftBounds.Narrow && !isSample ? Math.Max(MinFindingLimit, most * Margin) : null,
        };
    }

    private static bool IsStop(CausePart part) => part.Signature.StartsWith(Cause.NodeDown, StringComparison.Ordinal);
}
