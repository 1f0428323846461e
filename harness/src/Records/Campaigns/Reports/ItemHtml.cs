using System.Net;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports.Document;
using Elastickv.Jepsen.Harness.Records.Reports;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Reports;

/// <summary>Renders one item of a campaign's page.</summary>
internal static class ItemHtml
{
    /// <summary>The most lines to copy that are shown without a click.</summary>
    private const int MaxOpenLines = 3;

    /// <summary>The assumed width of a field, for browsers that cannot fit its height to its text.</summary>
    private const int Columns = 100;

    /// <param name="page">The page that known-issue links point to; empty for the current one.</param>
    public static string Format(ReportItem item, string page) =>
        (item.Id is null ? "<li>" : $"<li id=\"{Escape(item.Id)}\">")
        + (item.Label is "" ? "" : $"<span class=\"label {item.Tone}\">{Link(item.Label, item, page)}</span>")
        + "<div><p class=\"text\">"
        + (item.Link is null ? Escape(item.Text) : $"<a href=\"{Escape(item.Link)}\">{Escape(item.Text)}</a>")
        + "</p>"
        + (item.Diagram is null ? Block("steps", item.Steps) : Format(item.Diagram))
        + (item.Contrast is null ? "" : Format(item.Contrast))
        + (item.Contrast?.Whole is { } whole ? Fold("The whole message", Block("whole", [whole])) : "")
        + Element("p", "meaning", item.Meaning)
        + Element("p", "meaning", item.Approval)
        + Block("evidence", [.. item.Evidence.Where(line => !ItemText.IsRoutine(line))])
        + (item.Evidence.Any(ItemText.IsRoutine)
            ? Fold("Routine log lines", Block("evidence", [.. item.Evidence.Where(ItemText.IsRoutine)]))
            : "")
        + Element("p", "note", item.Files is null ? null : $"Logs and disks: {item.Files}")
        + (item.RunLink is null ? "" : $"<p class=\"note\"><a href=\"{Escape(item.RunLink)}\">The run's report</a></p>")
        + string.Concat(item.Notes.Select(note => note.Split(' ', 2) is ["list:" or "requests:", var command]
            ? Element("p", "note", note[..^command.Length]) + FormatCommand([command])
            : $"<p class=\"note\">{Link(note, item, page)}</p>"))
        + (item.Command is null ? "" : FormatCommand([item.Command]))
        + FormatSymptoms(item, page)
        + string.Concat(item.ListRemedies().Select(remedy => remedy.Lines.Count > MaxOpenLines
            ? Fold(remedy.Advice, FormatCommand(remedy.Lines))
            : Element("p", "note", $"{remedy.Advice}:") + FormatCommand(remedy.Lines)))
        + "</div></li>";

    public static string Element(string tag, string classes, string? text) =>
        string.IsNullOrEmpty(text) ? "" : $"<{tag} class=\"{classes}\">{Escape(text)}</{tag}>";

    /// <summary>Renders lines to copy as a field, which a keyboard can reach and select without a script.</summary>
    public static string FormatCommand(IReadOnlyCollection<string> lines) =>
        $"<textarea class=\"command\" aria-label=\"Text to copy\" rows=\"{lines.Sum(one => 1 + one.Length / Columns)}\""
        + $" readonly>{string.Join('\n', lines.Select(Escape))}</textarea>";

    public static string Escape(string text) => WebUtility.HtmlEncode(PrintableText.Of(text));

    private static string FormatSymptoms(ReportItem item, string page)
    {
        var items = item.Symptoms.Select(symptom => Format(symptom with { Label = "", Remedy = null }, page));
        return item.Symptoms.IsEmpty ? "" : Fold(item.SymptomsTitle, $"<ul>{string.Join('\n', items)}</ul>");
    }

    private static string Format(Contrast contrast)
    {
        var rows =
            from row in contrast.ListRows()
            let change = contrast.FindChange(row.Text)
            let marked = row.Text[change] is "" ? "" : $"<mark>{Escape(row.Text[change])}</mark>"
            select $"<dt>{Escape(row.Label)}</dt>"
                + $"<dd>{Escape(row.Text[..change.Start])}{marked}{Escape(row.Text[change.End..])}</dd>";
        return $"<dl class=\"{(contrast.Sources is null ? "sentences" : "replies")}\">{string.Concat(rows)}</dl>";
    }

    private static string Format(StateDiagram diagram)
    {
        var heads = diagram.Builds.Select(build => $"<th scope=\"col\">{Escape(build)}</th>");
        var rows =
            from row in diagram.Rows
            let cells = row.Cells.Select(lines => $"<td>{string.Concat(lines.Select(Format))}</td>")
            select (row.Mark is null ? "<tr>" : "<tr class=\"marked\">")
                + $"<th scope=\"row\">{Escape(row.Step)}{Element("strong", "mark", row.Mark)}</th>"
                + $"{string.Concat(cells)}</tr>";
        var legend = "The state after each step. Bold: changed by the step."
            + (diagram.Builds.Length > 1 ? " Highlighted: differs between the builds." : "");
        return $"<table class=\"life\"><caption>{legend}</caption>"
            + $"<thead><tr><th scope=\"col\">step</th>{string.Concat(heads)}</tr></thead>"
            + $"<tbody>{string.Join('\n', rows)}</tbody></table>";
    }

    private static string Format(StateDiagram.Line line)
    {
        var values = line.Values.Select(value =>
            Element(value.Differs ? "mark" : "span", $"{value.Tone}{(value.IsNew ? " new" : "")}", value.Text));
        return $"<p><b>{Escape(line.Name)}</b> {string.Join(' ', values)}</p>";
    }

    private static string Fold(string title, string content) =>
        $"<details><summary>{Escape(title)}</summary>{content}</details>";

    private static string Block(string name, IReadOnlyCollection<string> lines) =>
        lines.Count == 0 ? "" : $"<pre class=\"{name}\">{string.Join('\n', lines.Select(Escape))}</pre>";

    private static string Link(string text, ReportItem item, string page)
    {
        if (item.Issues.IsEmpty)
            return Escape(text);
        var ids = $"(?<=^| )(?<id>{string.Join('|', item.Issues.Select(Regex.Escape))})(?=[:,]| ·|$)";
        var parts = Regex.Split(text, ids, RegexOptions.ExplicitCapture, TimeSpan.FromMinutes(1));
        return string.Concat(parts.Select((part, at) =>
            at % 2 == 0 ? Escape(part) : $"<a href=\"{page}#{BugSections.Anchor(part)}\">{Escape(part)}</a>"));
    }
}
