using System.Collections.Immutable;
using System.ComponentModel;
using System.Globalization;
using System.Net;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Harness.Records.Campaigns.Promises;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Reports;

/// <summary>A campaign's table of promises as a page, Markdown, JSON and one line.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class PromiseReport
{
    public const string PageName = "promises.html";

    private const string Style = """
        :root { color-scheme: light dark; }
        body { font: 15px/1.5 system-ui, sans-serif; max-width: 80rem; margin: 2rem auto; padding: 0 1rem; }
        h1 { font-size: 1.4rem; } h2 { font-size: 1.1rem; }
        table { border-collapse: collapse; width: 100%; }
        th, td { text-align: left; vertical-align: top; padding: .5rem; border-bottom: 1px solid #8884; }
        td { overflow-wrap: anywhere; } td:first-child { white-space: nowrap; font-weight: 600; }
        td:nth-child(2) { width: 42%; } td:last-child { width: 18%; }
        small { display: block; color: light-dark(#5d6773, #98a2ae); }
        .Broken { color: light-dark(#c2183c, #ff6b81); } .Kept { color: light-dark(#2c7a5b, #63c29b); }
        .Known, .NotTested { color: light-dark(#8a5300, #f0a63a); }
        """;

    /// <param name="result">The campaign.</param>
    /// <param name="folder">Where the page will be; its links are relative to that.</param>
    public static string FormatPage(CampaignResult result, string folder)
    {
        var rows = PromiseRow.ListAll(result);
        var title = Html($"Promises of encryption: {result.Campaign.Name}");
        var lines = rows.Select(row =>
            $"<tr id=\"{row.Promise.Id}\"><td class=\"{row.Status}\">{Name(row.Status)}</td>"
            + $"<td>{Html(row.Promise.Text)}<small>{row.Promise.Id}, {row.Promise.Section}</small></td>"
            + $"<td>{string.Join("<br>", ListEvidence(row).Select(Html))}</td>"
            + $"<td>{(row.Runs is [var run, ..] ? Link(run, folder) : "")}{CountOthers(row)}</td></tr>");
        return $"""
            <!doctype html>
            <html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width">
            <title>{title}</title><style>{Style}</style></head><body><main>
            <h1>{title}</h1>
            <p>{Count(rows)}. A promise is kept only if runs provoked its situations and checked the outcomes.</p>
            <table><thead><tr><th>Status</th><th>Promise</th><th>Evidence</th><th>Run</th></tr></thead><tbody>
            {string.Join('\n', lines)}
            </tbody></table>
            <h2>{PromiseCatalogue.UncheckedTitle}</h2>
            <ul>{string.Concat(PromiseCatalogue.Unchecked.Select(line => $"<li>{Html(line)}</li>"))}</ul>
            </main></body></html>

            """;
    }

    /// <summary>Only a complete campaign sets out to test every promise, so only its summaries mention them.</summary>
    internal static IEnumerable<string> FormatLine(CampaignResult result) =>
        result.Campaign.IsComplete ? [$"Promises: {Count(PromiseRow.ListAll(result))} ({PageName})"] : [];

    internal static string FormatMarkdown(CampaignResult result, Func<string, string> escape)
    {
        if (!result.Campaign.IsComplete)
            return "";
        var rows = PromiseRow.ListAll(result);
        var lines = rows.Select(row =>
            $"| {Name(row.Status)} | {escape(row.Promise.Text)} | {escape(string.Join("; ", ListEvidence(row)))} | "
            + $"{(row.Runs is [var run, ..] ? escape(OutcomeText.Place(run)) : "")}{CountOthers(row)} |");
        return $"""

            <details><summary>Promises: {Count(rows)}</summary>

            | status | promise | evidence | run |
            |---|---|---|---|
            {string.Join('\n', lines)}

            {PromiseCatalogue.UncheckedTitle}:

            {string.Join('\n', PromiseCatalogue.Unchecked.Select(line => $"- {escape(line)}"))}

            </details>

            """;
    }

    internal static IEnumerable<object> ToJson(CampaignResult result) => PromiseRow.ListAll(result).Select(row => new
    {
        row.Promise.Id,
        row.Promise.Section,
        row.Promise.Text,
        row.Status,
        row.Why,
        Evidence = row.Counts.Select(counter => new { counter.What, counter.Count }),
        Runs = row.Runs.Length,
        Run = row.Runs.FirstOrDefault()?.Run.Id,
        row.Runs.FirstOrDefault()?.Entry.Folder,
    });

    private static string Count(ImmutableArray<PromiseRow> rows) =>
        string.Join(", ", rows.CountBy(row => row.Status).Select(same => $"{same.Value} {Name(same.Key)}"));

    private static string CountOthers(PromiseRow row) => row.Runs.Length > 1 ? $" and {row.Runs.Length - 1} more" : "";

    private static IEnumerable<string> ListEvidence(PromiseRow row) => row.Why is { } why
        ? [why]
        : row.Counts.Select(
            counter => string.Create(CultureInfo.InvariantCulture, $"{counter.What}: {counter.Count:N0}"));

    private static string Name(PromiseStatus status) => status switch
    {
        PromiseStatus.Broken => "broken",
        PromiseStatus.Known => "known",
        PromiseStatus.Unsupported => "unsupported",
        PromiseStatus.Kept => "kept",
        _ => "not tested",
    };

    /// <summary>A merged shard may have come without the folders of its runs.</summary>
    private static string Link(CampaignOutcome run, string folder)
    {
        if (run.Entry.Folder is not { } place || !File.Exists(new RunFolder(place).Report))
            return Html(OutcomeText.Place(run));
        var path = Path.GetRelativePath(folder, new RunFolder(place).Report).Split('/').Select(Uri.EscapeDataString);
        return $"<a href=\"{string.Join('/', path)}\">{Html(run.Run.Name)}</a>";
    }

    private static string Html(string text) => WebUtility.HtmlEncode(PrintableText.Of(text));
}
