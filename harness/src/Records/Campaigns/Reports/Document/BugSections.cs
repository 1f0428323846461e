using Elastickv.Jepsen.Harness.Records.KnownIssues;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Reports.Document;

/// <summary>The new and known bugs in a campaign's report.</summary>
internal static class BugSections
{
    public static IEnumerable<ReportSection> List(CampaignResult result)
    {
        var listed = result.Campaign.KnownIssues;
        var causes = CampaignCause.Of(result).ToLookup(cause => cause.IsKnown);
        var shown = causes[true]
            .Select(cause => DescribeKnown(IssueReference.Parse(cause.Cause.Known!, listed), Describe(cause)))
            .OrderBy(item => item.Label, StringComparer.Ordinal)
            .ToList();
        var others = listed.Where(issue => !shown.Exists(item => item.Label == issue.Id))
            .Select(issue => DescribeKnown(new(issue.Id, issue.Link), new ReportItem("", "No summary.")))
            .ToList();
        return
        [
            new("bugs", "New and known bugs", [.. causes[false].Select(Describe)])
            {
                Lead = causes.Contains(false) ? null : "No new bug was found.",
            },
            Fold("known", "seen in this campaign", shown),
            Fold("listed", "listed, but not seen", others),
        ];

        ReportItem DescribeKnown(IssueReference issue, ReportItem item) => item with
        {
            Label = issue.Id,
            Text = listed.FirstOrDefault(one => one.Id == issue.Id)?.Summary ?? item.Text,
            Tone = Tone.Warning,
            Link = issue.Url,
            Notes = issue.Description is { } row
                ? [$"Trigger: {row.Trigger}. Effect: {row.Effect}".Replace("`", ""), .. item.Notes]
                : item.Notes.Add(issue.Url is null ? issue.Link : "").Remove(""),
        };
    }

    private static ReportSection Fold(string id, string what, List<ReportItem> items) =>
        new(id, $"{CampaignHeadline.Plural(items.Count, "known issue")} {what}", [.. items]) { IsFolded = true };

    private static ReportItem Describe(CampaignCause cause) =>
        new(cause.Status ?? (cause.Compared is null ? "new" : "bug"), (cause with { Status = null }).Title, Tone.Bad)
        {
            Notes = [cause.Evidence, $"Run {OutcomeText.Place(cause.Quickest)}"],
            Command = OutcomeText.PortableReplay(cause.Quickest),
        };
}
