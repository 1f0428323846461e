using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports.Document;
using Elastickv.Jepsen.Harness.Records.Situations;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Reports;

/// <summary>A campaign's <c>summary.txt</c>: the verdict, each cause with its replay command, and what is untested.</summary>
public static class CampaignSummary
{
    public static string Of(CampaignResult result)
    {
        var document = new CampaignDocument(result);
        var lines = new List<string> { document.Headline };
        var hasBuild = !result.Campaign.Tested.Subjects.IsEmpty;
        if (hasBuild)
            lines.Add($"{document.Question} {document.Answer.Title}. {document.Answer.Reason}".TrimEnd());
        foreach (var item in result.StageReports.SelectMany(stage => stage.Problems))
            lines.AddRange(["", $"{item.Label}: {item.Text}", .. item.ListDetails()]);
        var causes = CampaignCause.Of(result).Index()
            .ToLookup(one => one.Item.IsWarning || CampaignProblems.Counts(one.Item, result.Campaign));
        lines.AddRange(causes[true].SelectMany(Format));
        if (hasBuild)
            lines.AddRange(Format(document.Tested));
        if (hasBuild && document is { IsAboutRelease: true, Harms: var harms })
        {
            lines.AddRange([.. Format(harms with { Title = $"{harms.Title} {harms.Lead}" }), .. Format(document.Disk)]);
            lines.AddRange(["", .. PromiseReport.FormatLine(result)]);
        }

        lines.AddRange(causes[false].SelectMany(Format));
        foreach (var (title, items) in SummarySections.Of(result))
            lines.AddRange(["", title, .. items.Select(item => $"  {item}")]);
        if (new SituationMatrix(result.Situations) is { Count: > 0 } matrix)
            lines.AddRange(["", $"Coverage: {matrix.Headline}", .. Align([.. matrix.Rows]), $"  {SituationMatrix.Legend}"]);
        return string.Concat(lines.Select(line => $"{PrintableText.Of(line)}\n"));
    }

    private static IEnumerable<string> Format((int Index, CampaignCause Cause) found) =>
    [
        "",
        $"{found.Index + 1}. {found.Cause.Title}",
        .. CampaignProblems.Describe(found.Cause).ListDetails(),
        $"   run:    {found.Cause.Quickest.Entry.Folder}",
    ];

    private static IEnumerable<string> Format(ReportSection section) =>
        ["", section.Title, .. section.Items.Select(item => $"  {item.Label}: {item.Text}")];

    private static IEnumerable<string> Align(List<string[]> rows) => rows.Select(row =>
        string.Concat(row.Select((cell, column) => $"  {cell.PadRight(rows.Max(other => other[column].Length))}")).TrimEnd());
}
