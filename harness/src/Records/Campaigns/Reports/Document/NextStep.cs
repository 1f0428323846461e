using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.Campaigns.Stages;
using Elastickv.Jepsen.Harness.Records.Outcomes;
using Elastickv.Jepsen.Harness.Records.Replay;
using Elastickv.Jepsen.Harness.Records.Reports;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Reports.Document;

/// <summary>Says what to do about a campaign that has not passed, from its worst finding. It decides nothing.</summary>
internal static class NextStep
{
    /// <returns>Null if the campaign has passed.</returns>
    public static Advice? Choose(CampaignResult result, List<ReportItem> problems)
    {
        if (result.Verdict == Verdict.Invalid)
        {
            var worst = problems.Find(item => item.Tone == Tone.Bad);
            return worst?.Next ?? new("Fix the first finding, and test again.", worst?.Command);
        }

        if (result.Verdict == Verdict.Valid)
            return null;
        if (result.IsFailure)
        {
            return new(
                "No run could be carried out. If the error is your build's, fix it. Otherwise check the machine:",
                "elastickv-jepsen doctor");
        }

        if (result.Find<OpenSightings>()?.Items.FirstOrDefault() is { Next: { } unjudged }
            && result.Find<OverdueStages>() is null)
            return unjudged;
        var next = ChooseWithoutResult(result, problems.FindAll(item => item.Label != CampaignProblems.Warning));
        return next with { Text = $"Nothing is proven against this build, but it has not passed. {next.Text}" };
    }

    /// <summary>Advises on a run without a result; null if it names no reason.</summary>
    public static Advice? Choose(CampaignOutcome run)
    {
        if (run is { Judgement: { } verdict, Entry.Folder: { } folder } && FormatSection.Lines(verdict) is not [])
            return FormatSection.Advise(folder);
        return UnknownReason.FindAll(run.Outcome) is [var first, ..] ? new(first.Next, run.Run.Command) : null;
    }

    /// <summary>Advises on a run's finding, by what the base or the last good build has shown.</summary>
    public static Advice? Choose(CampaignCause cause, Verdict verdict)
    {
        var replay = cause.Requests?.Command ?? cause.Quickest.Run.Command;
        if (verdict != Verdict.Invalid)
        {
            return new(
                "A finding was seen, but too few repeats show whether it is new. Run the check again with a larger "
                    + "--budget. To see the finding again:",
                replay);
        }

        var run = cause.Quickest.Entry.Folder ?? "RUN";
        if (cause.Compared is not null)
            return new("Fix your change: the base does better in the same test. To see the finding again:", replay);
        if (!cause.Cause.Unfixed.IsEmpty)
            return new("Fix the code: a bug that was fixed is back. To see it again:", replay);
        if (cause.Sorted is { IsRegression: true, LastGood: var good })
            return new($"Fix or revert a commit since {ShortText.Of(good)}. To see the finding again:", replay);
        if (CauseIdentity.IsCovered(cause.Cause) && cause.Quickest.Outcome.Reason == OutcomeReason.KnownNotAccepted)
            return new("All findings are known bugs. Fix them, or accept them with --accept-known.", null);
        var age = cause.Sorted is { IsOld: true }
            ? "This is an old bug, which the last good build has too."
            : "No base has shown whether this bug is old or new.";
        return new(
            $"{age} File it, and then fix it or accept it with known-issue. For its bug report:",
            ShellWords.Join(["elastickv-jepsen", "explain", run]));
    }

    private static Advice ChooseWithoutResult(CampaignResult result, List<ReportItem> open)
    {
        if (GapText.MissingRuns(result) is { } missing)
            return new(missing, null);
        if (open is [{ Next: { } first }, ..])
            return first;
        if (open is [] && result.Campaign.Shard != Shard.Whole)
            return new("Merge the shards, and follow the next step of that result.", null);
        return new(
            (open is [] ? GapText.Remedy(result.Campaign, result.Gaps) : null)
                ?? "If time or load is the reason, run the check again with a larger --budget. "
                + "Otherwise correct what the first reason names.",
            null);
    }
}
