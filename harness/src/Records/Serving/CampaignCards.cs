using System.Collections.Immutable;
using System.Text.Json;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Merging;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Serving;

/// <summary>Lists a store's finished and running campaigns for the web UI, newest first.</summary>
internal static class CampaignCards
{
    /// <param name="store">The folder of the store.</param>
    /// <param name="runs">The store's runs, which supply the verdicts that a campaign has not stored.</param>
    public static ImmutableArray<CampaignCard> Read(string store, IEnumerable<RunCard> runs)
    {
        var verdicts = runs.ToDictionary(run => run.Id, StringComparer.Ordinal);
        return
        [
            .. CampaignFolder.All(store).Select(campaign => Read(campaign, verdicts))
                .OrderByDescending(card => card.Started),
        ];
    }

    private static CampaignCard Read(CampaignFolder campaign, Dictionary<string, RunCard> verdicts)
    {
        var order = TopLevelJson.Read(campaign.Order, "campaign", "shard");
        var stored = TopLevelJson.Read(campaign.Verdict, "verdict", "headline", "advice", "started", "runs");
        var outcomes = ListOutcomes(stored.GetValueOrDefault("runs"));
        var folder = new RunFolder(campaign.Root);
        var started = stored.GetValueOrDefault("started") is { ValueKind: JsonValueKind.String } text
            && text.TryGetDateTimeOffset(out var time)
                ? time
                : folder.TimeInName ?? new DateTimeOffset(File.GetLastWriteTimeUtc(campaign.Order));
        return new CampaignCard(
            folder.Label, Text(order, "campaign"), Text(order, "shard"), started, campaign.IsOver,
            [.. JournalFile.Read<CampaignEntry>(campaign.Journal).Select(entry => Run(entry, verdicts, outcomes))])
        {
            Result = ReadResult(campaign, stored),
        };
    }

    /// <summary>
    /// Reads a campaign's result, or returns null if unavailable. For older campaigns, takes the headline from
    /// <c>summary.txt</c>.
    /// </summary>
    private static CampaignCardResult? ReadResult(CampaignFolder campaign, Dictionary<string, JsonElement> stored)
    {
        string[] reports = [CampaignPage.Name, PromiseReport.PageName, "cost.svg", "summary.txt"];
        try
        {
            return new CampaignCardResult(
                Text(stored, "verdict"),
                Text(stored, "headline") is { Length: > 0 } headline
                    ? headline
                    : File.ReadLines(campaign.Summary).FirstOrDefault(""),
                Text(stored, "advice"),
                SubjectFile.Read(campaign).Build,
                [.. reports.Where(name => File.Exists(Path.Combine(campaign.Root, name)))]);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    /// <summary>Returns the outcomes in a campaign's verdict by the label of each run's folder.</summary>
    private static ILookup<string, string> ListOutcomes(JsonElement runs) =>
        (runs.ValueKind == JsonValueKind.Array ? runs.EnumerateArray().ToList() : [])
        .Where(run => run.ValueKind == JsonValueKind.Object)
        .ToLookup(
            run => run.TryGetProperty("folder", out var folder) ? RunLocator.Label(folder.ToString()) : "",
            run => run.TryGetProperty("verdict", out var verdict) ? verdict.ToString() : "",
            StringComparer.Ordinal);

    /// <summary>Creates a run's entry, without a link if the run is not in this store.</summary>
    private static CampaignCard.Run Run(
        CampaignEntry entry, Dictionary<string, RunCard> verdicts, ILookup<string, string> outcomes)
    {
        var label = entry.Folder is { } folder ? new RunFolder(folder).Label : null;
        var run = label is null ? null : verdicts.GetValueOrDefault(label);
        return new CampaignCard.Run(entry.Id, entry.Seconds, run?.Id, run?.Verdict, entry.Error)
        {
            Outcome = (label is null ? null : outcomes[label].LastOrDefault()) ?? run?.Outcome,
        };
    }

    private static string Text(Dictionary<string, JsonElement> order, string name) =>
        order.GetValueOrDefault(name) is { ValueKind: JsonValueKind.String } text ? text.GetString()! : "";
}
