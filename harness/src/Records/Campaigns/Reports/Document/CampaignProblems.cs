using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Campaigns.Promises;
using Elastickv.Jepsen.Harness.Records.Reports;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Reports.Document;

/// <summary>Lists the problems that block a campaign: failures first, then inconclusive results.</summary>
internal static class CampaignProblems
{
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
            .. counts,
            .. promises,
            .. result.Undecided.Select(Describe),
            .. result.Incomplete.Select(reason => ReportItem.Problem(Verdict.Unknown, reason)),
        ];
        return [.. all.OrderByDescending(item => item.Tone)];
    }

    /// <summary>
    /// Checks whether a failure cause counts against the build: it is neither an accepted known issue nor shared with
    /// the base build.
    /// </summary>
    public static bool Counts(CampaignCause cause, Campaign campaign) =>
        cause.Compared is { } compared ? compared.Verdict != Verdict.Valid : !(cause.IsKnown && campaign.AcceptsKnown);

    public static ReportItem Describe(CampaignCause cause) =>
        ReportItem.Problem(cause.Compared?.Verdict ?? cause.Quickest.Verdict, cause.Title) with
        {
            Meaning = $"Run {OutcomeText.FormatLocation(cause.Quickest)}.",
            Notes = [cause.Evidence],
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
