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
    /// <param name="runs">The store's runs, which supply the verdicts.</param>
    public static ImmutableArray<CampaignCard> Read(string store, IEnumerable<RunCard> runs)
    {
        var verdicts = runs.ToDictionary(run => run.Id, StringComparer.Ordinal);
        return [.. CampaignFolder.All(store).Select(campaign => Read(campaign, verdicts))];
    }

    private static CampaignCard Read(CampaignFolder campaign, Dictionary<string, RunCard> verdicts)
    {
        var order = TopLevelJson.Read(campaign.Order, "campaign", "shard");
        var folder = new RunFolder(campaign.Root);
        return new CampaignCard(
            folder.Label, Text(order, "campaign"), Text(order, "shard"), folder.Started, campaign.IsOver,
            [.. JournalFile.Read<CampaignEntry>(campaign.Journal).Select(entry => Run(entry, verdicts))])
        {
            Result = ReadResult(campaign),
        };
    }

    /// <summary>
    /// Reads a campaign's result, or returns null if unavailable. For older campaigns, takes the headline from
    /// <c>summary.txt</c>.
    /// </summary>
    private static CampaignCardResult? ReadResult(CampaignFolder campaign)
    {
        var stored = TopLevelJson.Read(campaign.Verdict, "verdict", "headline", "advice");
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

    /// <summary>Creates a run's entry, without a link if the run is not in this store.</summary>
    private static CampaignCard.Run Run(CampaignEntry entry, Dictionary<string, RunCard> verdicts)
    {
        var label = entry.Folder is { } folder ? new RunFolder(folder).Label : null;
        var run = label is null ? null : verdicts.GetValueOrDefault(label);
        return new CampaignCard.Run(entry.Id, entry.Seconds, run?.Id, run?.Verdict, entry.Error)
        {
            Outcome = run?.Outcome,
        };
    }

    private static string Text(Dictionary<string, JsonElement> order, string name) =>
        order.GetValueOrDefault(name) is { ValueKind: JsonValueKind.String } text ? text.GetString()! : "";
}
