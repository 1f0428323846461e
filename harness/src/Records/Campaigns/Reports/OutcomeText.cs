using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Outcomes;
using Elastickv.Jepsen.Harness.Records.Replay;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Reports;

internal static class OutcomeText
{
    /// <summary>The maximum number of known causes to name before showing only a count.</summary>
    private const int MaxKnown = 2;

    /// <summary>Explains a run's outcome in one line. Empty if the run passed without violations.</summary>
    public static string Reason(CampaignOutcome outcome)
    {
        var decided = outcome.Outcome;
        var known = decided.KnownCauses.Length > MaxKnown
            ? [$"{decided.KnownCauses.Length} known causes"]
            : decided.KnownCauses.Select(cause => $"{cause.What} (known)");
        var causes = Join(decided.NewCauses.Select(cause => cause.What).Concat(known));
        var checks = string.Join(", ", decided.Undecided.Select(check => check.Checker));
        var open = string.Join(
            ", ", decided.Undecided.SelectMany(outcome.Elsewhere.FindMissing).Distinct(StringComparer.Ordinal));
        return decided.Reason switch
        {
            OutcomeReason.NoViolation => "",
            OutcomeReason.NotCarriedOut when outcome.Entry.GivenUp => ShortText.Of(outcome.Entry.Error ?? ""),
            OutcomeReason.NotCarriedOut => $"the suite failed: {ShortText.Of(outcome.Entry.Error ?? "")}",
            OutcomeReason.NotTested when decided.IsCutShort => $"{causes}; not tested because of that: {open}",
            OutcomeReason.NotTested => Join(["known issues removed faults of this scenario", causes]),
            OutcomeReason.HungStart => "a node hung when it was started, which a repeat cannot lift; see its node.log",
            OutcomeReason.Inconclusive or OutcomeReason.ComparisonUndecided when decided.LastingDoubt is { } doubt =>
                $"{ShortText.Of(doubt.Message)} (load does not explain this, so no retry clears it)",
            OutcomeReason.Inconclusive => Quote(decided.Undecided.FirstOrDefault()),
            OutcomeReason.DecidedElsewhere => $"{causes}; other runs decided what that prevented: {checks}",
            OutcomeReason.PreventedByKnownIssue =>
                $"{causes}; another run with {outcome.Cluster} must decide what that prevented: {open}",
            _ when outcome.Comparison is { } comparison => Join(comparison.Causes
                .Where(cause => cause.Verdict == comparison.Verdict)
                .Select(cause => $"{cause}")
                .Prepend(comparison.Reason)),
            _ when causes.Length > 0 => causes,
            _ => Quote(outcome.Judgement!.Results.First(result => result.Verdict == Verdict.Invalid)),
        };

        static string Join(IEnumerable<string> parts) => string.Join(
            "; ", parts.Where(part => part.Length > 0).Select(ShortText.Of).Distinct(StringComparer.Ordinal));

        static string Quote(CheckResult? check) => check is null
            ? "no checker ran"
            : $"{check.Checker}: {ShortText.Of(check.Findings.FirstOrDefault()?.Message ?? "no reason given")}";
    }

    internal static string Describe(CampaignOutcome outcome) => $"{outcome.Run.Id}: {Reason(outcome)}";

    /// <summary>Formats a run's store-relative folder and its shard.</summary>
    internal static string FormatLocation(CampaignOutcome outcome) =>
        (outcome.Entry.Folder is { } folder ? new RunFolder(folder).Label : "not stored")
        + (outcome.Shard is { } shard ? $" in shard {shard}" : "");

    internal static string PortableReplay(CampaignOutcome outcome) =>
        PortableCommand.Format(outcome.Run.Command, Environment.CurrentDirectory);

    /// <summary>One line for each cause that was compared with a base build.</summary>
    internal static IEnumerable<string> Comparisons(CampaignResult result) =>
        from outcome in result.Final
        from cause in outcome.Comparison?.Causes ?? []
        orderby cause.Status
        select $"{outcome.Run.Id}: {cause}";

    /// <summary>One line for each run that was attempted more than once.</summary>
    internal static IEnumerable<string> Repeats(CampaignResult result) => result.Outcomes
        .GroupBy(outcome => outcome.Run.Id, StringComparer.Ordinal)
        .Where(attempts => attempts.Count() > 1)
        .Select(attempts => $"{attempts.Key}: {string.Join(", then ", attempts.Select(DescribeAttempt))}");

    private static string DescribeAttempt(CampaignOutcome attempt) =>
        VerdictName.Of(attempt.Verdict) + (attempt.Verdict == Verdict.Unknown ? $" ({Reason(attempt)})" : "");
}
