using System.Globalization;
using System.Text;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Reports;

/// <summary>A campaign as Markdown, for the page of a CI job: the causes first, every run in a table that opens.</summary>
public static class MarkdownSummary
{
    public static string Of(CampaignResult result)
    {
        var text = new StringBuilder().AppendLine(CultureInfo.InvariantCulture, $"## {result.Campaign.Name}: {Escape(CampaignHeadline.Of(result))}");
        foreach (var cause in CampaignCause.Of(result))
        {
            text.AppendLine().AppendLine(CultureInfo.InvariantCulture, $"### {Escape(cause.Title)}").AppendLine().AppendLine(Escape(cause.Evidence));
            text.AppendLine().AppendLine(CultureInfo.InvariantCulture, $"    {cause.Quickest.Run.Command}");
        }

        AppendList(text, "Not decided", result.Final.Where(outcome => outcome.Verdict == Verdict.Unknown).Select(outcome => $"{outcome.Run.Id}: {OutcomeText.Reason(outcome)}"));
        AppendList(text, "Not reached", result.Left.Select(run => run.Id));
        AppendList(text, "Not tested", GapText.Lines(result));
        AppendList(text, "Waivers", result.Campaign.Waivers.Names);
        AppendList(text, "Repeated", OutcomeText.Repeats(result));
        AppendList(text, "Known issues that no longer show", result.Mended.Select(issue => $"{issue}"));
        AppendList(text, "Not possible on this machine", result.Campaign.Impossible);
        AppendRuns(text, result);
        return text.ToString();
    }

    private static void AppendList(StringBuilder text, string title, IEnumerable<string> lines)
    {
        var all = lines.ToList();
        if (all.Count == 0)
            return;
        text.AppendLine().AppendLine(CultureInfo.InvariantCulture, $"### {title}").AppendLine();
        all.ForEach(line => text.AppendLine(CultureInfo.InvariantCulture, $"- {Escape(line)}"));
    }

    private static void AppendRuns(StringBuilder text, CampaignResult result)
    {
        text.AppendLine().AppendLine("<details><summary>All runs</summary>").AppendLine();
        text.AppendLine("| run | verdict | seconds | why |").AppendLine("|---|---|---:|---|");
        foreach (var outcome in result.Outcomes)
            text.AppendLine(CultureInfo.InvariantCulture, $"| {Escape(outcome.Run.Id)} | {VerdictName.Of(outcome.Verdict)} | {outcome.Entry.Seconds:0} | {Escape(OutcomeText.Reason(outcome))} |");
        text.AppendLine().AppendLine("</details>");
    }

    /// <summary>Messages hold what nodes say: none of it may be taken for markup.</summary>
    private static string Escape(string value)
    {
        var escaped = new StringBuilder();
        foreach (var letter in value)
        {
            if (letter is '<')
                escaped.Append("&lt;");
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
