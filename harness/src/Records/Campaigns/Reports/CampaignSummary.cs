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
        if (!result.Campaign.Tested.Subjects.IsEmpty)
        {
            lines.Add($"{document.Advice.Title}. {document.Advice.Reason}");
            var harms = document.Harms;
            lines.AddRange(Format(harms with { Title = $"{harms.Title} {harms.Lead}" }));
            lines.AddRange([.. Format(document.Tested), .. Format(document.Disk)]);
            lines.AddRange(PromiseReport.FormatLine(result).SelectMany(line => new[] { "", line }));
        }

        foreach (var (index, cause) in CampaignCause.Of(result).Index())
        {
            lines.AddRange(["", $"{index + 1}. {cause.Title}", $"   {cause.Evidence}"]);
            lines.AddRange([$"   replay: {cause.Quickest.Run.Command}", $"   run:    {cause.Quickest.Entry.Folder}"]);
        }

        foreach (var (title, items) in SummarySections.Of(result))
            lines.AddRange(["", title, .. items.Select(item => $"  {item}")]);
        if (new SituationMatrix(result.Situations) is { Count: > 0 } matrix)
            lines.AddRange(["", $"Coverage: {matrix.Headline}", .. Align([.. matrix.Rows]), $"  {SituationMatrix.Legend}"]);
        return string.Concat(lines.Select(line => $"{PrintableText.Of(line)}\n"));
    }

    private static IEnumerable<string> Format(ReportSection section) =>
        ["", section.Title, .. section.Items.Select(item => $"  {item.Label}: {item.Text}")];

    private static IEnumerable<string> Align(List<string[]> rows) => rows.Select(row =>
        string.Concat(row.Select((cell, column) => $"  {cell.PadRight(rows.Max(other => other[column].Length))}")).TrimEnd());
}
