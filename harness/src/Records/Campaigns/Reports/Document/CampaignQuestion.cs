using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Campaigns.Promises;
using Elastickv.Jepsen.Harness.Records.Reports;
using Elastickv.Jepsen.Harness.Records.Twins;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Reports.Document;

/// <summary>The question that a campaign's report answers, with a headline for each verdict.</summary>
internal sealed record CampaignQuestion(string Text, string IfValid, string IfInvalid, string IfUnknown)
{
    public static CampaignQuestion Release { get; } =
        new("Can this build be released?", "Passed, but not the release gate", "Do not release", "Do not release yet");

    public static CampaignQuestion Change { get; } =
        new("Did this change break anything?", "No regression", "Tests failed", "Not decided");

    private static CampaignQuestion News { get; } = new("What is new?", "No new bug", "Tests failed", "Not decided");

    public static CampaignQuestion Of(Campaign campaign) =>
        campaign.IsComplete ? Release : campaign.Name == "pull-request" ? Change : News;

    public CampaignAnswer Answer(CampaignResult result, ImmutableArray<PromiseRow> promises, List<ReportItem> problems)
    {
        var (campaign, verdict) = (result.Campaign, result.Verdict);
        if (campaign.Tested.IsReference)
        {
            return new(
                "Not a test of your build",
                campaign.Tested.Warning ?? "The suite tested its own node. Name yours with --node-binary or --image.",
                verdict == Verdict.Invalid ? Tone.Bad : Tone.Warning);
        }

        if (verdict == Verdict.Invalid)
            return new(IfInvalid, NameFirst(problems.FindAll(item => item.Tone == Tone.Bad)), Tone.Bad);
        if (campaign.Shard != Shard.Whole)
            return new("Merge the shards to decide", $"This is only shard {campaign.Shard}.", Tone.Plain);
        var stopped = result.Left.IsEmpty ? null
            : $"Stopped after {result.Final.Length} of {CampaignHeadline.Plural(campaign.Runs.Length, "run")}. "
                + "No new bug was proven so far.";
        if (verdict == Verdict.Unknown)
            return new(IfUnknown, stopped ?? "Some tests are missing or came to no result.", Tone.Warning);
        if (problems.Find(item => item.Label == CampaignProblems.Warning) is { } warning)
            return new("Passed with a warning", $"New: {ShortText.Of(warning.Text)}.", Tone.Warning);
        if (this != Release)
            return new(IfValid, stopped ?? "", Tone.Good);
        if (campaign is not { Name: "gate", IsComplete: true })
            return new(IfValid, "Run the gate before you release this build.", Tone.Plain);
        if (WorseSection.Describe(result).Items is [var first, ..] worse)
        {
            var more = worse.Length > 1 ? $" (and {worse.Length - 1} more)" : "";
            return new(
                "Release only if you accept what is worse",
                $"Worse than the last release: {first.Text.TrimEnd('.')}{more}.",
                Tone.Warning);
        }

        if (!campaign.Confirmed.IsEmpty || result.Outcomes.Any(run => run.HasViolations))
        {
            if (result.Baseline is not null)
                return new("No worse than the last release", "The known bugs are still open.", Tone.Good);
            return new(
                "Release only if you accept the known bugs",
                "The gate found nothing new, but the known bugs are still open.",
                Tone.Warning);
        }

        return promises.All(row => row.IsKept) && result.Gaps.IsEmpty
            ? new("Ready to release", "No bug was found, and every promise is kept within its limits.", Tone.Good)
            : new("Release if you accept the gaps", "No bug was found, but not everything was tested.", Tone.Warning);
    }

    private static string NameFirst(List<ReportItem> failures) => failures switch
    {
        [] => "The tests found bugs that have not been accepted.",
        _ when failures.TrueForAll(item => item.Label == ReportItem.Review) =>
            $"{TwinHeadline.CountReviews(failures.Count)}. The first: {ShortText.Of(failures[0].Text).TrimEnd('.')}.",
        [var only] => $"The failure: {ShortText.Of(only.Text).TrimEnd('.')}.",
        _ => $"The first of {failures.Count} failures: {ShortText.Of(failures[0].Text).TrimEnd('.')}.",
    };
}
