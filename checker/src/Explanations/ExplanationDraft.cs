using System.Collections.Immutable;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>
/// Generates the matching rules of a known-issue entry from an observed failure. They accept no more findings than
/// were seen, and name a fault only if nothing else tells the bug from others.
/// </summary>
internal static partial class ExplanationDraft
{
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
        var own = occurrences.Max(one => one.Cause.Parts.Where(IsAlike).Sum(other => other.Findings));

        // A halt that only a log shows has no time, and as a rule repeats a recorded exit.
        var timed = seen.FindAll(one => one.Part.From is not null);
        var message = bounds < DraftBounds.Signature ? DraftMessage(part, occurrences) : null;
        var needsNoFault = message is not null || occurrences.Any(one => one.Requests is not null)
            || part.Mechanism.EndsWith("-incompatible", StringComparison.Ordinal);
        var isNarrow = bounds == DraftBounds.Narrow;
        var trigger = timed.Count == 0 || needsNoFault || bounds >= DraftBounds.Signature ? null
            : (isNarrow ? TriggerDraft.Create(timed, TriggerEvent.Fault, anyNode: false, isNarrow) : null)
                ?? TriggerDraft.Create(timed, TriggerEvent.Fault, anyNode: true, isNarrow)
                ?? (IsStop(part) ? TriggerDraft.Create(timed, TriggerEvent.Step, anyNode: true, isNarrow) : null);
        if (IsStop(part))
            return new NodeDownExplanation { Signature = [part.Signature], When = trigger };

        // Disk checkers list different samples of the same damage, so each may also have what another has listed. But
        // an anomaly on a disk must not excuse those that clients see.
        var isAnomaly = MechanismCatalogue.All.Any(mechanism =>
            mechanism.Scope == MechanismScope.Key && mechanism.Name == part.Mechanism);
        var checker = (isAnomaly || timed.Count > 0) && seen.TrueForAll(one => one.Part.Checker == part.Checker)
            ? part.Checker
            : null;
        var most = message is not null && isNarrow ? own : occurrences.Max(occurrence => occurrence.AllParts
            .Where(other => other.Signature == part.Signature && (checker is null || other.Checker == checker))
            .Sum(other => other.Findings));
        // The limit applies to listed findings, so it would say nothing about a bug of which only a sample is listed.
        var isSample = seen.Exists(one => one.Part.Violations > one.Part.Findings);
        return new FindingsExplanation
        {
            Signature = [part.Signature],
            Checker = checker,
            Message = message,
            File = isNarrow ? DraftFolders(part, occurrences) : null,
            When = trigger,
            WithEffects = isAnomaly,
            AtMost = bounds < DraftBounds.Signature && !isSample ? Math.Max(1, most) : null,
        };

        bool IsAlike(CausePart other) => other.Signature == part.Signature;
    }

    /// <summary>
    /// Returns a pattern for the wrong replies that a protocol's model names, such as "DEL returns the wrong reply".
    /// Null if a finding has no such name.
    /// </summary>
    private static string? DraftMessage(CausePart part, IReadOnlyList<CauseOccurrence> occurrences)
    {
        var first = occurrences.Select(one => one.Cause.First).ToList();
        var isNamed = part.Mechanism == MechanismCatalogue.NotLinearizable && first.TrueForAll(one =>
            one is { Subject: { } name } && one.Message.Contains(name, StringComparison.Ordinal));
        var names = first.Select(one => Regex.Escape(one.Subject!).Replace("\\ ", " ", StringComparison.Ordinal));
        return isNamed ? string.Join('|', names.Distinct(StringComparer.Ordinal)) : null;
    }

    /// <summary>
    /// Returns a pattern for the folders of a leak whose signature names no place, with any number in their names.
    /// Null for other findings.
    /// </summary>
    private static string? DraftFolders(CausePart part, IReadOnlyList<CauseOccurrence> occurrences)
    {
        var folders = occurrences.Select(one => Path.GetFileName(Path.GetDirectoryName(one.Cause.First.File))).ToList();
        if (!part.Signature.EndsWith(": other-files", StringComparison.Ordinal) || folders.Exists(string.IsNullOrEmpty))
            return null;
        var names = folders.Select(folder => Digits().Replace(Regex.Escape(folder!), "[0-9]+"));
        return $"(^|/)({string.Join('|', names.Distinct(StringComparer.Ordinal))})/";
    }

    [GeneratedRegex("[0-9]+", RegexOptions.None, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Digits();

    private static bool IsStop(CausePart part) => part.Signature.StartsWith(Cause.NodeDown, StringComparison.Ordinal);
}
