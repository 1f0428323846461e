using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Campaigns.Promises;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Reports;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Reports.Document;

/// <summary>Lists a campaign's problems: failures first, then warnings and inconclusive results.</summary>
internal static class CampaignProblems
{
    public const string Warning = "warning";

    public static List<ReportItem> List(CampaignResult result)
    {
        var causes = CampaignCause.Of(result).Where(cause => Counts(cause, result.Campaign)).ToList();
        var counts =
            from run in result.Final
            from worse in run.Comparison?.Causes ?? []
            where worse.Verdict == Verdict.Invalid && !causes.Exists(cause => cause.Cause.Signature == worse.Signature)
            select ReportItem.Problem(Verdict.Invalid, $"{worse}") with { Command = run.Run.Command };
        var promises = PromiseRow.ListUnmet(result).Select(row => ReportItem.Problem(
            row.IsBroken ? Verdict.Invalid : Verdict.Unknown,
            $"the required promise {row.Promise.Id} is {row.Label}: {row.Promise.Risk}"));
        ReportItem[] all =
        [
            .. result.StageReports.SelectMany(stage => stage.Problems),
            .. causes.Select(Describe),
            .. CampaignCause.Of(result).Where(cause => cause.IsWarning)
                .Select(cause => Describe(cause) with { Label = Warning, Tone = Tone.Warning }),
            .. counts,
            .. promises,
            .. result.Undecided.Select(Describe),
            .. result.Incomplete.Select(reason => ReportItem.Problem(Verdict.Unknown, reason)),
        ];
        return [.. all.OrderByDescending(item => item.Tone)];
    }

    /// <summary>
    /// Checks whether a failure cause counts against the build: it is not an accepted known issue, a warning, or
    /// shared with the base build.
    /// </summary>
    public static bool Counts(CampaignCause cause, Campaign campaign) =>
        cause.Compared is { } compared ? compared.Verdict != Verdict.Valid
        : !cause.IsWarning && !(cause.IsKnown && campaign.AcceptsKnown);

    public static ReportItem Describe(CampaignCause cause) =>
        ReportItem.Problem(cause.Compared?.Verdict ?? cause.Quickest.Verdict, cause.Title) with
        {
            Meaning = $"Run {OutcomeText.FormatLocation(cause.Quickest)}.",
            Notes = cause.SeenOnce is { } seen
                ? [cause.Evidence, .. RareViolation.Advise(seen, cause.Quickest.Entry.Folder!)]
                : [cause.Evidence],
            Command = cause.Quickest.Run.Command,
        };

    private static ReportItem Describe(CampaignOutcome run) =>
        ReportItem.Problem(Verdict.Unknown, ShortText.Of(OutcomeText.Describe(run))) with
        {
            Meaning = $"Run {OutcomeText.FormatLocation(run)}.",
            Notes = [.. UnknownReason.FindAll(run.Outcome).Take(1).Select(reason => $"Next: {reason.Next}")],
            Command = run.Run.Command,
        };
}
