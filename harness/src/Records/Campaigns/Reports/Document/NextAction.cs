using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Clusters.Processes;
using Elastickv.Jepsen.Harness.Records.Campaigns.Stages;
using Elastickv.Jepsen.Harness.Records.Replay;
using Elastickv.Jepsen.Harness.Records.Reports;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Reports.Document;

/// <summary>What a script should do about a campaign that has not passed.</summary>
/// <param name="Step"><c>fix</c>, <c>approve</c> or <c>rerun</c>.</param>
/// <param name="Command">Shows the failure again, approves the changes, or carries out what is missing.</param>
/// <param name="Harm">What no approval can accept, or is not ruled out; null for nothing.</param>
internal sealed record NextAction(string Step, string Command, string? Harm, string Why)
{
    /// <param name="advice">The next step for a reader; null if there is none.</param>
    public static NextAction? Of(CampaignResult result, Advice? advice)
    {
        if (advice is null)
            return null;
        var (harm, rerun) = (result.Harm, ShellWords.Join([OwnCommand.Name, .. result.Rerun]));
        var approvals = new[] { result.Find<AnswersResult>(), result.Find<LivesResult>()?.Stored }
            .Select(stage => stage?.Twins.FormatApproveCommand()).OfType<string>().ToList();
        if (harm is null && approvals is [var approve, ..]
            && result.Objections.Count(one => one.Verdict == Verdict.Invalid) == approvals.Count)
            return new("approve", approve, harm, advice.Text);

        // Another attempt cannot help while the build, or the project's settings, keep a check from running.
        var lacksWaiver = GapText.Remedy(result.Campaign, result.Gaps) is not null;
        var needsChange = harm is not null || result.Verdict == Verdict.Invalid
            || result.Find<BaseSight>()?.Describe(result).Verdict == Verdict.Unknown
            || (lacksWaiver && result is { LacksRuns: false, Incomplete: [] } && result.Find<OverdueStages>() is null);
        return new(needsChange ? "fix" : "rerun", (needsChange ? advice.Command : null) ?? rerun, harm, advice.Text);
    }
}
