using Elastickv.Jepsen.Harness.Records.Campaigns.Reports.Document;
using Elastickv.Jepsen.Harness.Records.Reports;
using static Elastickv.Jepsen.Harness.Records.Campaigns.Reports.ItemHtml;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Reports;

/// <summary>Renders a campaign's <c>report.html</c>, a self-contained page without scripts.</summary>
internal static class CampaignPage
{
    public const string Name = "report.html";

    /// <summary>The most failures that fit on the first screen. More get an index.</summary>
    private const int MaxWithoutIndex = 2;

    /// <param name="folder">Where the page will be; null for a page without links to other files.</param>
    public static string Format(CampaignResult result, string? folder = null)
    {
        var document = new CampaignDocument(result, folder);
        var problems = document.ListProblems().ToList();
        var index = problems is [{ Items: { Length: > MaxWithoutIndex } items }, ..]
            ? items.DistinctBy(item => item.Text, StringComparer.Ordinal)
                .Select(item => $"<li><a href=\"#{item.Id}\">{Escape(item.Text)}</a></li>")
            : [];
        List<ReportSection> details = [.. document.ListDetails(), .. document.KnownBugs];
        var next = document.PortableNext is { } step
            ? Element("p", "summary", step.Sentence) + (step.Command is null ? "" : FormatCommand([step.Command]))
            : "";
        var promises = folder is null ? ""
            : $"<a href=\"{PromiseReport.PageName}\">Every promise, with its evidence</a>";
        return Frame(document, $"""
            <div id="next">{next}</div>
            <ul id="index">{string.Concat(index)}</ul>
            {string.Join('\n', problems.Select(section => Format(section, "")))}
            {(document.Worse is { IsEmpty: false } worse ? Format(worse, "") : "")}
            <div id="brief">{string.Concat(document.Summaries.Select(line => Element("p", "summary", line)))}
            {(document.KnownLine is { } known ? $"<p><a href=\"#known-list\">{Escape(known)}</a></p>" : "")}</div>
            {(document.IsAboutRelease ? FormatOverview(document, details, "", promises) : "")}
            {string.Join('\n', details.Select(section => Format(section, "")))}
            """);
    }

    /// <summary>Renders a companion page with the build overview and the given sections.</summary>
    public static string Format(CampaignDocument document, List<ReportSection> sections) => Frame(
        document,
        FormatOverview(document, sections, Name, $"<a href=\"{Name}\">The campaign's report</a>")
        + string.Join('\n', sections.Select(one => Format(one, Name))));

    /// <summary>Renders the page of one failure outside a campaign.</summary>
    public static string Format(ReportItem failure, string build) => Frame($"Failed: {failure.Text}", $"""
        <header class="{failure.Tone}"><h1>Failed</h1><p class="build">{Escape(build)}</p></header>
        <main>{Format(new ReportSection("failed", "What failed", [failure]), "")}</main>
        """);

    private static string Frame(string title, string body)
    {
        using var style = new StreamReader(typeof(CampaignPage).Assembly.GetManifestResourceStream("campaign.css")!);
        return $"""
            <!doctype html>
            <html lang="en"><head><meta charset="utf-8">{PageGenerator.Tag}
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
            <title>{Escape(title)}</title>
            <style>{style.ReadToEnd()}</style></head><body>
            {body}</body></html>

            """;
    }

    private static string Frame(CampaignDocument document, string content)
    {
        var (campaign, answer) = (document.Campaign, document.Answer);
        return Frame($"{answer.Title}: {campaign.Name} of {campaign.Tested.Build}", $"""
            <header class="{answer.Tone}">
            <p>{Escape(document.Question)}</p>
            <h1>{Escape(answer.Title)}</h1>
            <p class="build">{Escape(campaign.Tested.Build)}</p>
            <p>{Escape(answer.Reason)}</p>
            <p class="soft">{Escape($"{campaign.Name}: {document.Headline}")}</p>
            </header><main>
            {content}
            </main>
            """);
    }

    /// <param name="otherPage">The link to the campaign's other page, as HTML.</param>
    private static string FormatOverview(
        CampaignDocument document, List<ReportSection> sections, string page, string otherPage)
    {
        var marks = document.Promises.Select(row => $"<i class=\"{PromiseSections.ChooseTone(row)}\"></i>");
        var counts = document.Promises.GroupBy(row => row.Label, StringComparer.Ordinal).Select(same =>
            $"<span class=\"{PromiseSections.ChooseTone(same.First())}\"><b>{same.Count()}</b> {same.Key}</span>");
        var links = sections.Where(section => !section.IsFolded)
            .Select(section => $"<a href=\"#{section.Id}\">{Escape(section.Title)}</a>");
        return $"""
            {Format(document.Harms, page)}
            <div class="overview">{Format(document.Tested, page)}{Format(document.Disk, page)}</div>
            <section id="tally"><h2>The design's {document.Promises.Length} promises</h2>
            <div aria-hidden="true">{string.Concat(marks)}</div><p>{string.Join(' ', counts)} {otherPage}</p></section>
            <nav aria-label="Sections">{string.Join(' ', links)}</nav>
            <p class="signature"><span>Decision</span><span>Name and signature</span><span>Date</span></p>
            """;
    }

    /// <summary>
    /// Renders one section. Known-issue links point to <c>page</c>, which is empty for the current page.
    /// </summary>
    private static string Format(ReportSection section, string page)
    {
        var items = section.Items.Select(item => ItemHtml.Format(item, page));
        var body = Element("p", "lead", section.Lead) + $"<ul id=\"{section.Id}-list\">{string.Join('\n', items)}</ul>";
        return section.IsFolded
            ? $"<details id=\"{section.Id}\"><summary>{Escape(section.Title)}</summary>{body}</details>"
            : $"<section id=\"{section.Id}\"><h2>{Escape(section.Title)}</h2>{body}</section>";
    }
}
