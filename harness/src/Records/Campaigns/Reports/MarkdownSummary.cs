using System.Globalization;
using System.Text;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Reports;
using Elastickv.Jepsen.Harness.Records.Situations;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Reports;

/// <summary>A campaign as Markdown, for the page of a CI job: the causes first, every run in a table that opens.</summary>
public static class MarkdownSummary
{
    public static string Of(CampaignResult result)
    {
        var text = new StringBuilder().AppendLine(CultureInfo.InvariantCulture, $"## {Escape(result.Campaign.Name)}: {Escape(CampaignHeadline.Of(result))}");
        var causes = CampaignCause.Of(result).ToLookup(cause => cause.IsKnown);
        foreach (var cause in causes[false])
            AppendCause(text, cause);
        foreach (var (title, lines) in SummarySections.Of(result, isPortable: true))
            AppendList(text, title, lines);
        var known = causes[true].ToList();
        KnownIssueMarkdown.AppendFolded(
            text, known.ConvertAll(cause => cause.Cause), index => AppendCause(text, known[index]));
        text.Append(PromiseReport.FormatMarkdown(result, Escape));
        if (new SituationMatrix(result.Situations) is { Count: > 0 } matrix)
            AppendMatrix(text, matrix);
        AppendRuns(text, result);
        return text.ToString();
    }

    private static void AppendCause(StringBuilder text, CampaignCause cause)
    {
        text.AppendLine().Append("### ").AppendLine(Escape(cause.Title)).AppendLine().AppendLine(Escape(cause.Evidence));
        text.AppendLine().Append("Run ").Append(Escape(OutcomeText.Place(cause.Quickest))).AppendLine(". To replay it:");
        text.AppendLine().Append("    ").AppendLine(PrintableText.Of(OutcomeText.PortableReplay(cause.Quickest)));
    }

    private static void AppendList(StringBuilder text, string title, List<string> lines)
    {
        text.AppendLine().AppendLine(CultureInfo.InvariantCulture, $"### {title}").AppendLine();
        lines.ForEach(line => text.AppendLine(CultureInfo.InvariantCulture, $"- {Escape(line)}"));
    }

    private static void AppendMatrix(StringBuilder text, SituationMatrix matrix)
    {
        text.AppendLine().AppendLine("### Coverage").AppendLine();
        text.AppendLine(CultureInfo.InvariantCulture, $"{matrix.Headline}. {SituationMatrix.Legend}.").AppendLine();
        var rows = matrix.Rows.ToList();
        rows.Insert(1, Array.ConvertAll(rows[0], _ => "---"));
        rows.ForEach(row => text.AppendLine(CultureInfo.InvariantCulture, $"| {string.Join(" | ", row)} |"));
    }

    private static void AppendRuns(StringBuilder text, CampaignResult result)
    {
        text.AppendLine().AppendLine("<details><summary>All runs</summary>").AppendLine();
        text.AppendLine("| run | verdict | seconds | why | folder |").AppendLine("|---|---|---:|---|---|");
        foreach (var outcome in result.Outcomes)
            text.AppendLine(CultureInfo.InvariantCulture, $"| {Escape(outcome.Run.Id)} | {VerdictName.Of(outcome.Verdict)} | {outcome.Entry.Seconds:0} | {Escape(OutcomeText.Reason(outcome))} | {Escape(OutcomeText.Place(outcome))} |");
        text.AppendLine().AppendLine("</details>");
    }

    /// <summary>Messages hold what nodes say: none of it may be taken for markup.</summary>
    private static string Escape(string value)
    {
        var escaped = new StringBuilder();
        foreach (var letter in PrintableText.Of(value.ReplaceLineEndings(" ")))
        {
            if (letter is '<')
                escaped.Append("&lt;");
            else if (letter is '@')
                escaped.Append("@&#8203;");
            else if (letter is '&')
                escaped.Append("&amp;");
            else if (letter is '\\' or '|' or '*' or '_' or '`' or '[' or ']' or '#' or '~')
                escaped.Append('\\').Append(letter);
            else
                escaped.Append(letter);
        }

        return escaped.ToString();
    }
}
