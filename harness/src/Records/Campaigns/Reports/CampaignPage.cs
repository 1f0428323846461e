using System.Net;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports.Document;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Reports;

/// <summary>Renders a campaign's <c>report.html</c>, a self-contained page without scripts.</summary>
internal static class CampaignPage
{
    public const string Name = "report.html";

    public static string Format(CampaignResult result)
    {
        var document = new CampaignDocument(result);
        return Format(document, document.ListDetails());
    }

    /// <summary>Renders a page with the campaign overview followed by the given sections.</summary>
    public static string Format(CampaignDocument document, List<ReportSection> sections)
    {
        using var style = new StreamReader(typeof(CampaignPage).Assembly.GetManifestResourceStream("campaign.css")!);
        var (campaign, advice) = (document.Campaign, document.Advice);
        var marks = document.Promises.Select(row => $"<i class=\"{PromiseSections.ChooseTone(row)}\"></i>");
        var counts = document.Promises.GroupBy(row => row.Label, StringComparer.Ordinal).Select(same =>
            $"<span class=\"{PromiseSections.ChooseTone(same.First())}\"><b>{same.Count()}</b> {same.Key}</span>");
        var links = sections.Where(section => !section.IsFolded)
            .Select(section => $"<a href=\"#{section.Id}\">{Escape(section.Title)}</a>");
        var page = sections.Exists(section => section.Id == "bugs") ? "" : Name;
        return $"""
            <!doctype html>
            <html lang="en"><head><meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
            <title>{Escape($"{advice.Title}: {campaign.Name} of {campaign.Tested.Build}")}</title>
            <style>{style.ReadToEnd()}</style></head><body>
            <header class="{advice.Tone}">
            <p class="soft">Encryption at rest · {Escape(campaign.Name)}</p>
            <h1>{Escape(advice.Title)}</h1>
            <p class="build">{Escape(campaign.Tested.Build)}</p>
            <p>{Escape(advice.Reason)}</p>
            <p class="soft">{Escape(document.Headline)}</p>
            </header><main>
            {Format(document.Harms, page)}
            <div class="overview">{Format(document.Tested, page)}{Format(document.Disk, page)}</div>
            <section id="tally"><h2>The design's {document.Promises.Length} promises</h2>
            <div aria-hidden="true">{string.Concat(marks)}</div><p>{string.Join(' ', counts)}</p></section>
            <nav aria-label="Sections">{string.Join(' ', links)}</nav>
            <p class="signature"><span>Decision</span><span>Name and signature</span><span>Date</span></p>
            {string.Join('\n', sections.Select(section => Format(section, page)))}
            </main></body></html>

            """;
    }

    /// <summary>
    /// Renders one section. Known-issue links point to <c>page</c>, which is empty for the current page.
    /// </summary>
    private static string Format(ReportSection section, string page)
    {
        var items = section.Items.Select(item => Format(item, page));
        var body = $"{Element("p", "lead", section.Lead)}<ul>{string.Join('\n', items)}</ul>";
        return section.IsFolded
            ? $"<details id=\"{section.Id}\"><summary>{Escape(section.Title)}</summary>{body}</details>"
            : $"<section id=\"{section.Id}\"><h2>{Escape(section.Title)}</h2>{body}</section>";
    }

    private static string Format(ReportItem item, string page) =>
        (item.Id is null ? "<li>" : $"<li id=\"{Escape(item.Id)}\">")
        + (item.Label is "" ? "" : $"<span class=\"label {item.Tone}\">{Link(item.Label, item, page)}</span>")
        + "<div><p class=\"text\">"
        + (item.Link is null ? Escape(item.Text) : $"<a href=\"{Escape(item.Link)}\">{Escape(item.Text)}</a>")
        + "</p>"
        + Element("p", "meaning", item.Meaning)
        + string.Concat(item.Notes.Select(note => $"<p class=\"note\">{Link(note, item, page)}</p>"))
        + Element("pre", "command", item.Command)
        + "</div></li>";

    private static string Link(string text, ReportItem item, string page)
    {
        if (item.Issues.IsEmpty)
            return Escape(text);
        var ids = $"(?<=^| )(?<id>{string.Join('|', item.Issues.Select(Regex.Escape))})(?=[:,]| ·|$)";
        var parts = Regex.Split(text, ids, RegexOptions.ExplicitCapture, TimeSpan.FromMinutes(1));
        return string.Concat(parts.Select((part, at) =>
            at % 2 == 0 ? Escape(part) : $"<a href=\"{page}#{BugSections.Anchor(part)}\">{Escape(part)}</a>"));
    }

    private static string Element(string tag, string classes, string? text) =>
        string.IsNullOrEmpty(text) ? "" : $"<{tag} class=\"{classes}\">{Escape(text)}</{tag}>";

    private static string Escape(string text) => WebUtility.HtmlEncode(PrintableText.Of(text));
}
