using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Reports;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Reports.Document;

/// <summary>Builds the report sections for bugs that are known or shared with the base build.</summary>
internal static class BugSections
{
    public static IEnumerable<ReportSection> List(CampaignResult result)
    {
        var listed = HarmOrder.Sort(result.Campaign.KnownIssues);
        var causes = CampaignCause.Of(result).ToLookup(cause => cause.IsKnown);
        var shown = causes[true]
            .Select(cause => DescribeKnown(IssueReference.Parse(cause.Cause.Known!, listed), Describe(cause)))
            .ToList();
        var others = listed.Where(issue => !shown.Exists(item => item.Label == issue.Id))
            .Select(issue => DescribeKnown(new(issue.Id, issue.Link), new ReportItem("", "No summary.")))
            .ToLookup(item => result.Campaign.Unconfirmed.Contains(item.Label));
        return
        [
            Fold("known", "seen in this campaign", shown),
            Fold("listed", "listed, but not seen", [.. others[false]]),
            Fold("unconfirmed", "listed, but unconfirmed on this build", [.. others[true]]),
        ];

        ReportItem DescribeKnown(IssueReference issue, ReportItem item) => item with
        {
            Label = issue.Id,
            Id = Anchor(issue.Id),
            Meaning = listed.Find(one => one.Id == issue.Id) is { } entry ? DescribeHarm(entry) : null,
            Text = listed.Find(one => one.Id == issue.Id)?.Summary ?? item.Text,
            Tone = Tone.Warning,
            Link = issue.Url,
            Notes = issue.Description is { } row
                ? [row.Text.Replace("`", ""), .. item.Notes]
                : item.Notes.Add(issue.Url is null ? issue.Link : "").Remove(""),
        };
    }

    public static string Anchor(string id) => $"issue-{Uri.EscapeDataString(id)}";

    public static ReportSection DescribeShared(CampaignResult result)
    {
        var shared = CampaignCause.Of(result).Where(one => one is { IsKnown: false, Compared.Verdict: Verdict.Valid });
        return new("bugs", "Unlisted bugs that the base has too", [.. shared.Select(Describe)]);
    }

    /// <summary>Summarizes the observed known bugs in one line; null if none.</summary>
    public static string? Count(CampaignResult result)
    {
        var listed = result.Campaign.KnownIssues;
        var seen = CampaignCause.Of(result).Where(cause => cause.IsKnown)
            .Select(cause => IssueReference.Parse(cause.Cause.Known!, listed).Id).Distinct(StringComparer.Ordinal);
        return CampaignHeadline.List("Known bugs seen", [.. seen]);
    }

    private static string DescribeHarm(KnownIssue issue) => $"Harm: {HarmOrder.DescribeHarms(issue)}."
        + (issue.Needs is null ? "" : $" It takes {HarmOrder.Describe(issue.Needs)}.")
        + (issue.Root is null ? "" : $" Root: {issue.Root}.");

    private static ReportSection Fold(string id, string what, List<ReportItem> items) =>
        new(id, $"{CampaignHeadline.Plural(items.Count, "known issue")} {what}", [.. items]) { IsFolded = true };

    private static ReportItem Describe(CampaignCause cause) =>
        new("in the base", cause.Title, Tone.Warning)
        {
            Notes = [cause.Evidence, $"Run {OutcomeText.FormatLocation(cause.Quickest)}"],
            Command = OutcomeText.PortableReplay(cause.Quickest),
        };
}
