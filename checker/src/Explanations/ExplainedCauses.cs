using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>
/// Groups findings for the report after known issues are applied: one cause per reproduced issue, plus the unexplained
/// causes.
/// </summary>
internal sealed class ExplainedCauses(RunEvidence evidence, Func<Operation, string> nameOf)
{
    public ImmutableArray<Cause> FindAll(ImmutableArray<CheckResult> results) =>
        CauseFinder.Find(evidence.Run, results, nameOf);

    public ImmutableArray<Cause> Find(List<ExplanationContext> showed, ImmutableArray<CheckResult> remaining)
    {
        var unexplained = remaining.Any(result => result.Verdict == Verdict.Invalid)
            ? CauseFinder.Find(evidence.Run, remaining, nameOf, halt => !showed.Exists(issue => issue.Excuses(halt)))
            : FindHiddenHalts(showed);
        return [.. showed.Select(Describe).Concat(unexplained).OrderBy(cause => cause.Time ?? long.MaxValue)];
    }

    private static ImmutableArray<string> Sort(IEnumerable<string> names) =>
        [.. names.Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal)];

    /// <summary>
    /// Finds halts in node logs that no known issue explains. One stop may be logged in several ways, so a node with an
    /// explained stop is reported only for corruption.
    /// </summary>
    private ImmutableArray<Cause> FindHiddenHalts(List<ExplanationContext> showed)
    {
        var stops = evidence.Stops.ToLookup(stop => showed.Exists(issue => issue.Excuses(stop)));
        ImmutableArray<Finding> halts =
        [
            .. stops[false].Where(halt => halt.Is(RunKinds.Halted)
                && (DecryptionFailures.IsCorruption(halt.Message) || stops[true].All(known => known.Node != halt.Node))),
        ];
        var logs = new CheckResult("refusals", Verdict.Invalid, halts, ImmutableSortedDictionary<string, long>.Empty);
        return halts.IsEmpty ? [] : CauseFinder.Find(evidence.Run, [logs], nameOf, _ => false);
    }

    private Cause Describe(ExplanationContext context)
    {
        ImmutableArray<CheckResult> results =
        [
            .. context.Explained.GroupBy(
                finding => finding.Checker!,
                (checker, findings) =>
                    new CheckResult(
                        checker, Verdict.Invalid, [.. findings], ImmutableSortedDictionary<string, long>.Empty),
                StringComparer.Ordinal),
        ];
        var parts = CauseFinder.Find(evidence.Run, results, nameOf, context.Excuses);

        // Non-linearizability and unavailability are the least specific symptoms.
        var main = parts.MinBy(part => (
            part.Mechanism == MechanismCatalogue.NotLinearizable
                || evidence.MechanismOf(part.First).Scope == MechanismScope.Service,
            part.Mechanism == MechanismCatalogue.KeepsFailing))!;
        var kinds = parts.SelectMany(part => part.Consequences.Add(part.Mechanism));

        // The findings alone may not tell an outage of all writes from the failures of one command.
        if (context.Issue.Explains.Any(explanation => explanation is FailuresExplanation { StopsWrites: true })
            && parts.Any(part => part.Mechanism is MechanismCatalogue.KeepsFailing or MechanismCatalogue.Unavailable))
            kinds = kinds.Append(MechanismCatalogue.WritesKeepFailing);
        return main with
        {
            Known = context.Issue.Label,
            Explained = $"{context.Issue.Summary} It excused {string.Join(", ", context.Outcome.Excused)}.".TrimStart(),
            Parts = [.. parts.SelectMany(part => part.Parts)],
            Findings = context.Explained.Sum(finding => finding.Weight),
            Nodes = Sort(parts.SelectMany(part => part.Nodes)),
            Keys = Sort(parts.SelectMany(part => part.Keys)),
            Consequences = Sort(kinds.Where(kind => kind != main.Mechanism)),
        };
    }
}
