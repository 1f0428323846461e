using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Causes.NodeErrors;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Causes;

/// <summary>Builds a <c>Cause</c> from the findings that share a signature.</summary>
internal sealed class CauseBuilder(RunRecord run, Func<Operation, string> nameOf)
{
    /// <summary>
    /// The minimum number of stale keys on one node for it to be reported as lagging. Fewer may be a coincidence.
    /// </summary>
    private const int KeysOfANodeBehind = 3;

    public Cause Build(List<Clue> clues)
    {
        var proofs = clues.FindAll(clue => !clue.IsConsequence);
        var strongest = proofs
            .OrderByDescending(clue => clue.IsViolation)
            .ThenBy(clue => !IsStop(clue))
            .ThenBy(clue => clue.IsAdded && IsStop(clue))
            .ThenBy(clue => MechanismCatalogue.Rank(clue.Mechanism))
            .First();
        var first = FindFirst(proofs, strongest);
        var shown = clues.FindAll(clue => !clue.IsConsequence || (IsAboutKeys(strongest) && IsAboutKeys(clue) && !clue.IsSummary));
        var mechanism = strongest.Title is null && IsOneNodeBehind(strongest, shown) ? MechanismCatalogue.NodeBehind : strongest.Mechanism;

        // A finding on a disk has no time, so use that of the earliest related violation.
        var time = first.Time
            ?? clues.Where(clue => clue.IsViolation && clue.Mechanism.Scope != MechanismScope.Service)
                .Min(clue => clue.Time);
        return new Cause(mechanism.Name, strongest.Title ?? Describe(mechanism, first), first.Finding, clues.Count(clue => !clue.IsAdded))
        {
            Signature = first.Signature,
            Expected = first.Finding.Diagnosis is not null
                ? MechanismCatalogue.Of(HistoryKinds.NotLinearizable).Expected
                : (HaltedFirst(mechanism, first) ? first.Mechanism : mechanism).Expected,
            Time = time,
            After = time is { } moment ? Precedent.Of(run.Timeline, moment) : null,
            Nodes = Names(shown.Select(clue => clue.Node)),
            Keys = Names(shown.Select(clue => clue.Finding.Key)),
            Consequences = Names(clues.Where(clue => clue.IsViolation && !IsSameKind(clue, strongest)).Select(NameOfKind)),
            InFlight = RequestsInFlight.Of(run.History, nameOf, proofs.FindAll(clue => clue.Finding is { File: null, Frames.IsEmpty: false })),
        };
    }

    /// <summary>
    /// Selects the finding that represents a cause. If a node stopped, a finding from the timeline is preferred to one
    /// from the node's log. Otherwise a finding made during cause analysis is preferred to a checker's.
    /// </summary>
    private static Clue FindFirst(List<Clue> proofs, Clue strongest)
    {
        var isStop = IsStop(strongest);
        return proofs
            .Where(clue => isStop ? IsStop(clue) : clue.Mechanism.Name == strongest.Mechanism.Name)
            .OrderByDescending(clue => clue.IsViolation)
            .ThenBy(clue => clue.IsAdded == isStop)
            .ThenBy(clue => clue.Time ?? long.MaxValue)
            .First();
    }

    private static string Describe(Mechanism mechanism, Clue first) => SplitSignature(first) switch
    {
        [_, var variant] when IsStop(first) && !first.Finding.Frames.IsEmpty => $"a node crashes with {variant}",
        [_, var variant] when HaltedFirst(mechanism, first) => $"a node halted and cannot restart: {variant}",
        _ when first.Finding.Diagnosis is { } diagnosis => diagnosis,
        _ when first.Finding is { Kind: MechanismCatalogue.NotLinearizable, Subject: { } rule } =>
            $"{mechanism.What}: {rule}",
        [_, var variant] => $"{mechanism.What}: {variant}",
        _ => mechanism.What,
    };

    private static string[] SplitSignature(Clue clue) =>
        (IsStop(clue) || clue.Finding.Kind == RunKinds.StepRefused
            ? ErrorSignature.AddPlaceholders(clue.Signature, clue.Finding.Message)
            : clue.Signature).Split(": ", 2);

    /// <summary>Whether a node that refuses to start had gone down by itself, with the same error.</summary>
    private static bool HaltedFirst(Mechanism mechanism, Clue first) =>
        mechanism.Name == MechanismCatalogue.NodeRefused && first.Mechanism.Name != mechanism.Name;

    /// <summary>
    /// Checks whether a finding only restates the main finding, as unavailability restates a crash. Such findings are
    /// not listed as consequences.
    /// </summary>
    private static bool IsSameKind(Clue clue, Clue strongest) => clue.Mechanism.Scope switch
    {
        _ when clue.IsSummary || clue.Mechanism.Name == strongest.Mechanism.Name => true,
        MechanismScope.Node => !clue.IsConsequence && IsStop(strongest),
        MechanismScope.Service => IsStop(strongest) || strongest.Mechanism.Name == MechanismCatalogue.KeepsFailing,
        _ => false,
    };

    private static string NameOfKind(Clue clue) => IsStop(clue) ? Cause.NodeDown : clue.Mechanism.Name;

    private static bool IsStop(Clue clue) => clue.Mechanism.Scope == MechanismScope.Node;

    private static bool IsAboutKeys(Clue clue) => clue.Mechanism.Scope == MechanismScope.Key;

    /// <summary>Whether stale values of several keys all came from one node.</summary>
    private static bool IsOneNodeBehind(Clue strongest, List<Clue> clues) =>
        strongest.Mechanism.Name == MechanismCatalogue.StaleRead
        && Names(clues.Select(clue => clue.Finding.Key)).Length >= KeysOfANodeBehind
        && clues.TrueForAll(clue => clue.Node is not null && clue.Node == strongest.Node);

    private static ImmutableArray<string> Names(IEnumerable<string?> names) =>
        [.. names.OfType<string>().Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal)];
}
