using System.Globalization;
using Elastickv.Jepsen.Harness.Records.Campaigns.Promises;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports.Document;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Reports;

/// <summary>Formats a campaign's results for the design guarantees as HTML, JSON or a summary line.</summary>
internal static class PromiseReport
{
    public const string PageName = "promises.html";

    /// <param name="folder">Where the page will be; its links are relative to that.</param>
    public static string FormatPage(CampaignResult result, string folder)
    {
        var document = new CampaignDocument(result);
        var items =
            from row in document.Promises
            let item = PromiseSections.Describe(row, result.Campaign)
            let counts = row.Counts.Select(
                counter => string.Create(CultureInfo.InvariantCulture, $"{counter.What}: {counter.Count:N0}"))
            select item with
            {
                Notes = row.IsKept ? item.Notes.Add(string.Join("; ", counts)) : item.Notes,
                Link = RunLinks.Find(row.Runs.FirstOrDefault()?.Entry.Folder, folder),
            };
        return CampaignPage.Format(
            document, [new("promises", "Every promise, with its evidence", [.. items]), PromiseSections.Unchecked]);
    }

    /// <summary>
    /// Returns a line that counts design guarantees by status. Returns nothing unless the campaign aims to test them
    /// all.
    /// </summary>
    internal static IEnumerable<string> FormatLine(CampaignResult result) =>
        result.Campaign.IsComplete ? [$"Promises: {PromiseSections.Count(PromiseRow.ListAll(result))}"] : [];

    internal static IEnumerable<object> ToJson(CampaignResult result) => PromiseRow.ListAll(result).Select(row => new
    {
        row.Promise.Id,
        row.Promise.Section,
        row.Promise.Text,
        row.Status,
        row.Why,
        row.Promise.Risk,
        row.Promise.Limit,
        row.Issues,
        row.Discounted,
        Required = result.Campaign.RequiredPromises.Contains(row.Promise.Id),
        Evidence = row.Counts.Select(counter => new { counter.What, counter.Count }),
        Runs = row.Runs.Length,
        Run = row.Runs.FirstOrDefault()?.Run.Id,
        row.Runs.FirstOrDefault()?.Entry.Folder,
    });
}
