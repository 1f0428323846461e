using System.Globalization;
using System.Text;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports.Document;
using Elastickv.Jepsen.Harness.Records.Reports;
using Elastickv.Jepsen.Harness.Records.Situations;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Reports;

/// <summary>A campaign as Markdown, for the page of a CI job, in the order of its <c>report.html</c>.</summary>
internal static class MarkdownSummary
{
    /// <param name="folder">Where the summary will be; null if that is not known.</param>
    public static string Of(CampaignResult result, string? folder = null)
    {
        var document = new CampaignDocument(result, folder);
        string[] release = !document.IsAboutRelease ? [] :
        [
            Format(document.Harms),
            Format(document.Tested),
            Format(document.Disk),
            $"**Promises:** {PromiseSections.Count(document.Promises)}.",
        ];

        // The reason of a failure names the finding that follows anyway.
        var isNamedBelow = result.Verdict == Verdict.Invalid && !result.Campaign.Tested.IsReference;
        var reason = isNamedBelow ? "" : document.Answer.Reason;
        string[] paragraphs =
        [
            $"## {document.Question} {document.Answer.Title}",
            Escape($"{result.Campaign.Name}: {document.Headline} {reason}".TrimEnd()),
            .. document.PortableNext is { } next ? [Format(next)] : (string[])[],
            .. document.ListProblems().Select(Format),
            .. document.Worse is { IsEmpty: false } worse ? [Format(worse)] : (string[])[],
            .. document.Summaries.Select(Escape),
            $"Tested: {Escape(result.Campaign.Tested.Build)}."
                + (document.KnownLine is { } known ? $" {Escape(known)}; see `{CampaignPage.Name}`." : ""),
            .. release,
            .. document.ListDetails().Select(Format),
        ];
        var text = new StringBuilder().AppendJoin("\n\n", paragraphs).AppendLine();
        if (new SituationMatrix(result.Situations) is { Count: > 0 } matrix)
            AppendMatrix(text, matrix);
        AppendRuns(text, result);
        return text.ToString();
    }

    private static string Format(Advice next) => $"**Next step:** {Escape(next.Text)}"
        + (next.Command is null ? "" : $"\n\n    {PrintableText.Of(next.Command)}");

    private static string Format(ReportSection section)
    {
        var body = $"{Escape(section.Lead ?? "")}\n\n{string.Join('\n', section.Items.Select(Format))}".Trim('\n');
        return section.IsFolded ? Fold(section.Title, body) : $"### {section.Title}\n\n{body}";
    }

    private static string Format(ReportItem item)
    {
        if (item is { Contrast: not null } or { Steps.IsEmpty: false })
            return FormatFailure(item);
        var lines = item.Notes.Prepend(item.Meaning).Prepend(item.Text).Append(item.Approval).OfType<string>()
            .Select(Escape);
        var text = (item.Label.Length == 0 ? "" : $"**{Escape(item.Label)}:** ")
            + string.Join("<br>", lines)
            + (item.Link is null ? "" : $" <{item.Link}>");
        return item.Command is null ? $"- {text}" : $"{text}\n\n    {PrintableText.Of(item.Command)}\n";
    }

    private static string FormatFailure(ReportItem item)
    {
        string?[] paragraphs =
        [
            $"**{Escape(item.Label)}:** {Escape(item.Text)}",
            Block(ItemText.ListProof(item with { Symptoms = [] }, isWhole: false)),
            item.Approval is null ? null : Escape(item.Approval),
            item.Command is null ? null : $"    {PrintableText.Of(item.Command)}",
            item.Symptoms.IsEmpty ? null : Fold(item.SymptomsTitle, Block(item.Symptoms.Select(one => one.Text))),
            .. item.ListRemedies().Select(remedy => $"{Escape(remedy.Advice)}:\n\n{Block(remedy.Lines)}"),
        ];
        return $"\n{string.Join("\n\n", paragraphs.OfType<string>())}\n";
    }

    /// <summary>Formats a code block in HTML, so that a node's markup is inert whatever reads the file.</summary>
    private static string Block(IEnumerable<string> lines)
    {
        var text = string.Join('\n', lines.Select(PrintableText.Of))
            .Replace("&", "&amp;", StringComparison.Ordinal).Replace("<", "&lt;", StringComparison.Ordinal);
        return $"<pre>\n{text}\n</pre>";
    }

    private static string Fold(string title, string body) =>
        $"<details><summary>{title}</summary>\n\n{body}\n\n</details>";

    private static void AppendMatrix(StringBuilder text, SituationMatrix matrix)
    {
        text.AppendLine().AppendLine("<details><summary>Coverage</summary>").AppendLine();
        text.AppendLine(CultureInfo.InvariantCulture, $"{matrix.Headline}. {SituationMatrix.Legend}.").AppendLine();
        var rows = matrix.Rows.ToList();
        rows.Insert(1, Array.ConvertAll(rows[0], _ => "---"));
        rows.ForEach(row => text.AppendLine(CultureInfo.InvariantCulture, $"| {string.Join(" | ", row)} |"));
        text.AppendLine().AppendLine("</details>");
    }

    private static void AppendRuns(StringBuilder text, CampaignResult result)
    {
        text.AppendLine().AppendLine("<details><summary>All runs</summary>").AppendLine();
        text.AppendLine("| run | verdict | seconds | why | folder |").AppendLine("|---|---|---:|---|---|");
        foreach (var outcome in result.Outcomes)
            text.AppendLine(
                CultureInfo.InvariantCulture,
                $"| {Escape(outcome.Run.Id)} | {VerdictName.Of(outcome.Verdict)} | {outcome.Entry.Seconds:0} | "
                    + $"{Escape(OutcomeText.Reason(outcome))} | {Escape(OutcomeText.FormatLocation(outcome))} |");
        text.AppendLine().AppendLine("</details>");
    }

    /// <summary>
    /// Escapes text, which may come from a node, so that it is not interpreted as Markdown, HTML or a mention.
    /// </summary>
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
