using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Outcomes;

namespace Elastickv.Jepsen.Harness.Records.Reports;

/// <summary>One reason why a run's outcome is unknown.</summary>
/// <param name="Text">What could not be checked.</param>
/// <param name="Next">What the user can do about it.</param>
internal sealed record UnknownReason(string Text, string Next)
{
    private const string Replay = "Replay the run. If the reason comes back, read its finding in the report.";

    /// <summary>One for each kind of inconclusive finding, and at least one if the outcome is unknown.</summary>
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
               orderby AffectsEveryCheck(same.Key.Kind) descending, same.Key.isPrevented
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
                [new("The comparison with the base build is undecided", "Compare again with more runs or time.")],
            OutcomeReason.NotCarriedOut =>
                [new("The suite could not carry out the run", "Run the doctor command, then replay the run.")],
            _ when reasons.IsEmpty =>
                [new("The run did not test what it was meant to", "Read \"Not tested\" in its report.")],
            _ => reasons,
        };
    }

    private static bool AffectsEveryCheck(string kind) =>
        kind is StoreFull.Note or "cut-short" or "abandoned" or PlanStuck.Name;

    private static string Advise(Finding finding, bool isPrevented) => finding.Kind switch
    {
        _ when finding.Issue is { } issue =>
            $"Known issue {issue} prevented this check. Try another seed or scenario, or a build that fixes it.",
        StoreFull.Note => "Free some disk space, for example with the prune command, and replay the run.",
        "cut-short" or "abandoned" => "Replay the run and let it finish.",
        SuiteStalled.Note => "Replay the run on a less busy machine, or with a lower --rate.",
        "collector-not-reached" => "Run the soak with a longer --time-limit.",
        "checker-failed" => "This is a bug in the suite. Report it, with the run's folder.",
        "capture-lost" or "no-kek" => "Restore the run's missing files and judge it again, or replay it.",
        "gave-up" or "memory-limit" or "too-many-rows" or "too-many-nonces" =>
            "The run is too large to check. Use a lower --rate or --time-limit.",
        "bytes-unexplained" or "unreadable" or "sidecar-version" =>
            "Check whether this build changed a file format. If so, the suite needs a reader for it.",
        "step-unsupported" or "fault-unsupported" =>
            "Test a build that has this feature, or choose a scenario or faults that do not need it.",
        "fault-unavailable" => "Run the doctor command to see what this machine lacks.",
        "fault-avoided" => "The fault was left out because of a known issue. To inject it, use --drop-known.",
        _ when isPrevented => "A known issue of this run prevented this. Try another seed, or a build that fixes it.",
        "not-read" or "no-final-reads" or "not-at-rest" or "not-caught-up" or "not-captured" or "silent-start" =>
            "Read the node's log in the report to see why it was down or behind. If it was only slow, replay the run.",
        "step-not-done" or PlanStuck.Name =>
            "Read the step's attempts under Events in the report. If time ran out, use a longer --time-limit.",
        "no-reads" or "no-writes" or "few-reads" or "few-writes" or "setup-failed" =>
            "Read the clients' errors under Operations in the report. If faults caused them, use fewer --faults.",
        "fault-not-reached" or "fault-dropped" or "overlap-missed" =>
            "This depends on timing. Replay the run, or try another seed.",
        "control-dark" =>
            "The disks lack data that the check must find. Fix any known issue that explains this, or run for longer.",
        _ => Replay,
    };
}
