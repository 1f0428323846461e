using Elastickv.Jepsen.Harness.Records.Campaigns.Promises;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Reports;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Reports.Document;

/// <summary>Lists what a gate shows to be worse than its baseline, which is the gate of the last release.</summary>
internal static class WorseSection
{
    public static ReportSection Describe(CampaignResult result) => new(
        "worse",
        "Worse than the last release",
        result is { Campaign.IsComplete: true, Baseline: { } baseline }
            ? [.. ListPromises(result), .. ListCauses(result, baseline)]
            : []);

    private static IEnumerable<ReportItem> ListPromises(CampaignResult result) =>
        from change in PromiseChange.ListAll(result)
        where Rank(change.Now) > Rank(change.Was)
        join row in PromiseRow.ListAll(result) on change.Id equals row.Promise.Id
        select new ReportItem(
            $"was {PromiseRow.Describe(change.Was)}",
            $"the promise {change.Id} is now {row.Label}",
            row.Status == PromiseStatus.Broken ? Tone.Bad : Tone.Warning)
        {
            Meaning = $"Promised: {row.Promise.Text}",
        };

    /// <summary>Lists each bug once. A known issue counts as seen before, whichever symptom it had then.</summary>
    private static IEnumerable<ReportItem> ListCauses(CampaignResult result, Baseline baseline)
    {
        var listed = result.Campaign.KnownIssues;
        var items =
            from found in CampaignCause.Of(result)
            let issue = listed.FirstOrDefault(one => found.IsKnown && IssueReference.Names(found.Cause.Known, one))
            where !baseline.Causes.Any(earlier => found.Record.IsRecurrenceOf(earlier, result.Campaign)
                || (issue is not null && IssueReference.Names(earlier.Known, issue)))
            select new ReportItem(
                "not seen then",
                issue is null ? ShortText.Of(found.Cause.What) : ShortText.Of($"{issue.Id}: {issue.Summary}"),
                found.IsKnown ? Tone.Warning : Tone.Bad);
        return items.DistinctBy(item => item.Text, StringComparer.Ordinal);
    }

    /// <summary>Orders by severity. Listing the bug that breaks a promise makes it neither better nor worse.</summary>
    private static int Rank(PromiseStatus status) => status switch
    {
        PromiseStatus.Kept or PromiseStatus.Limited => 0,
        PromiseStatus.Broken or PromiseStatus.Known => 2,
        _ => 1,
    };
}
