using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Campaigns.Promises;
using Elastickv.Jepsen.Harness.Records.Costs;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Reports.Document;

/// <summary>The release recommendation derived from a campaign's verdict.</summary>
internal sealed record ReleaseAdvice(string Title, string Reason, Tone Tone)
{
    private const string Gate = "gate";

    public static ReleaseAdvice Create(CampaignResult result, ImmutableArray<PromiseRow> promises)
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
            return new("Do not release", DescribeFailure(result), Tone.Bad);
        if (campaign.Shard != Shard.Whole)
            return new("Merge the shards to decide", $"This is only shard {campaign.Shard}.", Tone.Plain);
        if (verdict == Verdict.Unknown)
            return new("Do not release yet", "Some tests are missing or came to no result.", Tone.Warning);
        if (campaign is not { Name: Gate, IsComplete: true })
            return new("Passed, but not the release gate", "Run the gate before you release this build.", Tone.Plain);
        if (!campaign.KnownIssues.IsEmpty || result.Outcomes.Any(run => run.HasViolations))
        {
            return new(
                "Release only if you accept the known bugs",
                "The gate found nothing new, but the known bugs are still open.",
                Tone.Warning);
        }

        return promises.All(row => row.IsKept) && result.Gaps.IsEmpty
            ? new("Ready to release", "No bug was found, and every promise is kept within its limits.", Tone.Good)
            : new("Release if you accept the gaps", "No bug was found, but not everything was tested.", Tone.Warning);
    }

    private static string DescribeFailure(CampaignResult result)
    {
        if (FixedBugs.List(result) is [{ Verdict: Verdict.Invalid } returned, ..])
            return $"The fixed bug {returned.Title}.";
        if (result.Final.All(run => run.Verdict != Verdict.Invalid))
        {
            if (result.Twins is { Verdict: Verdict.Invalid } twins)
                return $"The tests found that {twins.Describe()}.";
            return result.Cost?.Status == BudgetStatus.Exceeded
                ? "The build is slower than its budget allows."
                : "A promise that this release requires is broken: "
                    + PromiseRow.ListUnmet(result).FirstOrDefault(row => row.IsBroken)?.Promise.Risk;
        }

        var causes = CampaignCause.Of(result)
            .RemoveAll(cause => cause.IsKnown || cause.Compared is { Verdict: not Verdict.Invalid });
        return causes switch
        {
            [] => "The tests found bugs that have not been accepted.",
            [var only] => $"The tests found a new cause: {ShortText.Of(only.Cause.What)}.",
            _ => $"The tests found {causes.Length} new causes. The worst: {ShortText.Of(causes[0].Cause.What)}.",
        };
    }
}
