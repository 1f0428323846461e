using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Outcomes;

namespace Elastickv.Jepsen.Harness.Records.Reports;

/// <summary>One reason why a run's outcome is unknown.</summary>
/// <param name="Text">What could not be checked.</param>
/// <param name="Next">What the user can do about it.</param>
internal sealed record UnknownReason(string Text, string Next)
{
    private const string Replay = "Replay the run. If the reason comes back, read its finding in the report.";

    /// <summary>
    /// Returns one reason per kind of inconclusive finding. Non-empty exactly if the outcome is unknown.
    /// </summary>
    public static ImmutableArray<UnknownReason> FindAll(RunOutcome outcome)
    {
        if (outcome.Verdict != Verdict.Unknown)
            return [];
        var prevented = new PreventedChecks(outcome.KnownCauses);
        ImmutableArray<UnknownReason> reasons =
        [
            .. from result in outcome.Undecided
               from finding in result.Findings.DefaultIfEmpty(new Finding("", "The checker reached no result"))
               let isPrevented = prevented.Contains(result with { Findings = [finding] })
               group (result.Checker, Finding: finding) by (finding.Kind, finding.Issue, isPrevented) into same
               orderby KindCatalogue.Of(same.Key.Kind).AffectsEveryCheck descending, same.Key.isPrevented
               let first = same.First()
               let more = same.Count() - 1
               select new UnknownReason(
                   $"{first.Finding.Message.TrimEnd('.')} (checker {first.Checker}"
                       + (more > 0 ? $"; {more} more like it)" : ")"),
                   Advise(first.Finding, same.Key.isPrevented)),
        ];
        return outcome.Reason switch
        {
            OutcomeReason.ComparisonUndecided =>
                [new("The comparison with the base build has no result", "Compare again with more runs or time.")],
            OutcomeReason.NotCarriedOut =>
                [new("The suite could not carry out the run", "Run the doctor command, then replay the run.")],
            _ when reasons.IsEmpty =>
                [new("The run did not test what it was meant to", "Read \"Not tested\" in its report.")],
            _ => reasons,
        };
    }

    private static string Advise(Finding finding, bool isPrevented) => finding.Issue switch
    {
        { } issue =>
            $"Known issue {issue} prevented this check. Try another seed or scenario, or a build that fixes it.",
        _ when isPrevented => "A known issue of this run prevented this. Try another seed, or a build that fixes it.",
        _ => KindCatalogue.Of(finding.Kind).Advice ?? Replay,
    };
}
