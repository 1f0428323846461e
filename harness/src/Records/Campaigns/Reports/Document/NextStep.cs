using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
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
        var open = problems.Find(item => item.Label != CampaignProblems.Warning);
        var text = GapText.MissingRuns(result)
            ?? (open is null ? GapText.Remedy(result.Campaign, result.Gaps) : open.Next?.Text)
            ?? "Run the check again, with more time or on a less busy machine.";
        return new($"Nothing is proven against this build, but it has not passed. {text}", open?.Next?.Command);
    }

    /// <summary>Advises on a run's finding, by what the base or the last good build has shown.</summary>
    public static Advice? Choose(CampaignCause cause, Verdict verdict)
    {
        var replay = cause.Requests?.Command ?? cause.Quickest.Run.Command;
        if (verdict != Verdict.Invalid)
            return new("Too few repeats showed whether a finding is new. Run the check again with more time.", null);
        var run = cause.Quickest.Entry.Folder ?? "RUN";
        if (LawfulEntry.Suggest(cause.Cause) is not null)
        {
            return new(
                "A node returns an error that the suite does not know. If it is a bug, fix it. If it is harmless, "
                    + "such as an old error in new words, accept it and commit the file:",
                ShellWords.Join(["elastickv-jepsen", "known-issue", run, "--add-to", KnownIssueFile.Name]));
        }

        if (cause.Compared is not null)
            return new("Fix your change: the base does better in the same test. To see the finding again:", replay);
        if (!cause.Cause.Unfixed.IsEmpty)
            return new("Fix the code: a bug that is recorded as fixed is back. To see it again:", replay);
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
}
