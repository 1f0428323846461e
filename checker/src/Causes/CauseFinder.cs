using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Causes;

/// <summary>
/// Groups findings by what stands behind them: the same mechanism, and for nodes that are gone the same last words. What follows from a cause counts to it:
/// of one key only the strongest mechanism is named, and a cluster that does not serve while nodes are gone is no cause of its own.
/// </summary>
public static class CauseFinder
{
    /// <summary>Fewer may have met the same node by chance.</summary>
    private const int KeysOfANodeBehind = 3;

    /// <summary>The causes, those of violations in the order of their first evidence. Of a run without violations: the reasons why it was not decided.</summary>
    public static ImmutableArray<Cause> Find(RunRecord run, ImmutableArray<CheckResult> results)
    {
        var all = results.SelectMany(result => result.Findings.Select(finding => new Clue(run, finding, result.Verdict == Verdict.Invalid && !finding.IsDoubt))).ToList();
        var notServing = all.Where(clue => clue.Mechanism.Scope == MechanismScope.Service).Select(clue => clue.Finding.Node).ToHashSet(StringComparer.Ordinal);
        all.AddRange(FatalLines.Of(run).Where(halt => notServing.Contains(halt.Node)).Select(halt => new Clue(run, halt, IsViolation: true) { IsAdded = true }));
        var groups = Groups(run, all);
        var violations = groups.Where(group => group.Any(clue => clue.IsViolation)).ToList();
        return [.. (violations.Count > 0 ? violations : groups).Select(group => New(run, group)).OrderBy(cause => cause.Time ?? long.MaxValue)];
    }

    private static List<List<Clue>> Groups(RunRecord run, List<Clue> clues)
    {
        var keys = new KeyCauses(clues);
        var groups = clues
            .Where(clue => clue.Mechanism.Scope != MechanismScope.Service)
            .GroupBy(clue => Name(clue, keys), StringComparer.Ordinal)
            .Select(group => group.ToList())
            .ToList();
        foreach (var service in clues.Where(clue => clue.Mechanism.Scope == MechanismScope.Service).GroupBy(clue => Explanation(run, groups, clue.Finding)).ToList())
        {
            if (service.Key is { } explained)
                explained.AddRange(service);
            else
                groups.Add([.. service]);
        }

        return groups;
    }

    /// <summary>Two clues of one name have one cause.</summary>
    private static string Name(Clue clue, KeyCauses keys) => clue.Mechanism.Scope switch
    {
        MechanismScope.Key => keys.Of(clue),
        MechanismScope.Node => $"gone: {LastWords.Of(clue.Finding.Message)}",
        _ => clue.Mechanism.Name,
    };

    /// <summary>The nodes that are gone and explain that something is not served: the node itself, or so many that there is no quorum.</summary>
    private static List<Clue>? Explanation(RunRecord run, List<List<Clue>> groups, Finding finding)
    {
        var gone = groups.Where(group => group[0].Mechanism.Scope == MechanismScope.Node).ToList();
        var nodes = gone.SelectMany(group => group.Select(clue => clue.Finding.Node)).Distinct(StringComparer.Ordinal).Count();
        return gone.Find(group => group.Exists(clue => clue.Finding.Node == finding.Node)) ?? (nodes * 2 >= run.Nodes.Length ? gone.FirstOrDefault() : null);
    }

    private static Cause New(RunRecord run, List<Clue> clues)
    {
        var mechanism = Strongest(clues);
        var proofs = clues.Where(clue => clue.Mechanism == mechanism || (mechanism.Scope is MechanismScope.Key or MechanismScope.Node && clue.Mechanism.Scope == mechanism.Scope)).ToList();
        var first = proofs.Where(clue => clue.Mechanism == mechanism || (mechanism.Scope == MechanismScope.Node && !clue.IsAdded)).MinBy(clue => clue.Time ?? long.MaxValue)!;
        var named = IsOneNodeBehind(mechanism, proofs) ? MechanismCatalogue.NodeBehind : mechanism;
        // A place on a disk does not tell when; what clients saw of it does.
        var showed = first.Time ?? clues.Where(clue => clue.IsViolation).Min(clue => clue.Time);
        return new Cause(named.Name, named.What, first.Finding, clues.Count(clue => !clue.IsAdded))
        {
            Expected = named.Expected,
            Time = showed,
            After = showed is { } time ? Precedent.Of(run.Timeline, time) : null,
            Nodes = Names(proofs, finding => finding.Node),
            Keys = Names(proofs, finding => finding.Key),
        };
    }

    /// <summary>What a cause is named after. What a checker found of a node that is gone says more than the node's log.</summary>
    private static Mechanism Strongest(List<Clue> clues) =>
        clues.OrderBy(clue => clue.Mechanism.Scope == MechanismScope.Service).ThenBy(clue => clue.IsAdded).ThenBy(clue => MechanismCatalogue.Rank(clue.Mechanism)).First().Mechanism;

    /// <summary>Whether stale values of several keys all came from one node.</summary>
    private static bool IsOneNodeBehind(Mechanism mechanism, List<Clue> proofs) =>
        mechanism.Name == MechanismCatalogue.StaleRead && Names(proofs, finding => finding.Key).Length >= KeysOfANodeBehind
        && proofs.TrueForAll(clue => clue.Finding.Node is not null) && Names(proofs, finding => finding.Node).Length == 1;

    private static ImmutableArray<string> Names(List<Clue> clues, Func<Finding, string?> name) =>
        [.. clues.Select(clue => name(clue.Finding)).OfType<string>().Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal)];
}
