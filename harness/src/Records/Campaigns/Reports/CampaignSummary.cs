using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports.Document;
using Elastickv.Jepsen.Harness.Records.Reports;
using Elastickv.Jepsen.Harness.Records.Situations;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Reports;

/// <summary>A campaign's <c>summary.txt</c>: the verdict, each cause with its replay command, and what is untested.</summary>
internal static class CampaignSummary
{
    public static string Of(CampaignResult result)
    {
        var document = new CampaignDocument(result);
        var lines = new List<string> { document.Headline };
        var hasBuild = !result.Campaign.Tested.Subjects.IsEmpty;
        if (hasBuild)
            lines.Add($"{document.Question} {document.Answer.Title}. {document.Answer.Reason}".TrimEnd());
        lines.AddRange(document.PortableNext?.Lines ?? []);
        foreach (var (index, item) in document.Problems.Index())
        {
            var title = item.Tone == Tone.Bad ? $"{index + 1}. {item.Text}" : $"{item.Label}: {item.Text}";
            lines.AddRange(["", .. ItemText.FormatWhole(title, item)]);
        }

        if (document.Worse is { IsEmpty: false } worse)
            lines.AddRange(Format(worse));
        if (hasBuild)
            lines.AddRange(Format(document.Tested));
        if (hasBuild && document is { IsAboutRelease: true, Harms: var harms })
        {
            lines.AddRange(Format(harms with { Title = $"{harms.Title} {harms.Lead}", Lead = null }));
            lines.AddRange(Format(document.Disk));
            lines.AddRange(["", .. PromiseReport.FormatLine(result)]);
        }

        lines.AddRange(CampaignCause.Of(result)
            .Where(cause => !cause.IsWarning && !CampaignProblems.Counts(cause, result.Campaign))
            .Select(CampaignProblems.Describe)
            .SelectMany(item => ItemText.FormatWhole($"accepted: {item.Text}", item).Prepend("")));
        if (result.StageReports.SelectMany(stage => stage.Overview).ToList() is [_, ..] summaries)
            lines.AddRange(["", .. summaries]);
        lines.AddRange(result.StageReports.SelectMany(stage => stage.Sections).Where(section => !section.IsEmpty)
            .SelectMany(Format));
        foreach (var (title, items) in SummarySections.Of(result))
            lines.AddRange(["", title, .. items.Select(item => $"  {item}")]);
        if (new SituationMatrix(result.Situations) is { Count: > 0 } matrix)
            lines.AddRange(["", $"Coverage: {matrix.Headline}", .. Align([.. matrix.Rows]), $"  {SituationMatrix.Legend}"]);
        return string.Concat(lines.Select(line => $"{PrintableText.Of(line)}\n"));
    }

    private static IEnumerable<string> Format(ReportSection section) =>
    [
        "",
        section.Title,
        .. section.Lead is null ? [] : (string[])[$"  {section.Lead}"],
        .. section.Items
            .SelectMany(item => ItemText.FormatWhole(item.Label is "" ? item.Text : $"{item.Label}: {item.Text}", item))
            .Select(line => $"  {line}"),
    ];

    private static IEnumerable<string> Align(List<string[]> rows) => rows.Select(row =>
        string.Concat(row.Select((cell, column) => $"  {cell.PadRight(rows.Max(other => other[column].Length))}")).TrimEnd());
}
