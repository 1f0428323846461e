using System.Collections.Immutable;
using System.Globalization;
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
            .. CampaignFolder.AllWithMerges(store).Select(campaign => Read(campaign, verdicts))
                .OrderByDescending(card => card.Started),
        ];
    }

    private static CampaignCard Read(CampaignFolder campaign, Dictionary<string, RunCard> verdicts)
    {
        var order = TopLevelJson.Read(campaign.Order, "campaign", "shard");
        var stored = TopLevelJson.Read(
            campaign.Verdict, "verdict", "headline", "advice", "started", "runs", "campaign");
        var isMerge = !File.Exists(campaign.Order);
        var folder = new RunFolder(campaign.Root);
        var started = stored.GetValueOrDefault("started") is { ValueKind: JsonValueKind.String } text
            && text.TryGetDateTimeOffset(out var time)
                ? time
                : folder.TimeInName ?? SubjectFile.Read(campaign).Started
                    ?? new DateTimeOffset(Directory.GetLastWriteTimeUtc(campaign.Root));
        var decided = ListDecided(stored.GetValueOrDefault("runs"), verdicts);
        var outcomes = decided.ToLookup(run => run.Label, run => run.Run.Outcome, StringComparer.Ordinal);
        var entries = ReadEntries(campaign);
        var runs = isMerge || entries is null
            ? decided.Select(run => run.Run)
            : entries.Select(entry => Run(entry, verdicts, outcomes));
        var damaged = entries is null ? campaign.RunList
            : File.Exists(campaign.Verdict) && !stored.ContainsKey("runs") ? campaign.Verdict
            : null;
        var name = isMerge ? Text(stored, "campaign") : Text(order, "campaign");
        return new CampaignCard(
            folder.Label, name is "" ? folder.Label : name, Text(order, "shard"), started, isMerge || campaign.IsOver,
            [.. runs])
        {
            Result = ReadResult(campaign, stored),
            Damage = damaged is null ? null : $"{damaged} is damaged: copy it again, or repeat the campaign.",
        };
    }

    /// <summary>Reads the runs that a campaign has ended, or returns null if their list is damaged.</summary>
    private static IReadOnlyList<CampaignEntry>? ReadEntries(CampaignFolder campaign)
    {
        try
        {
            var entries = JournalFile.Read<CampaignEntry>(campaign.RunList);
            return entries.All(entry => entry.Id is not null) ? entries : null;
        }
        catch (Exception exception) when (ShardSearch.IsReadFailure(exception))
        {
            return null;
        }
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
                [.. reports.Where(name => File.Exists(Path.Combine(campaign.Root, name)))],
                ReportNotice.Find(campaign.Root));
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    /// <summary>Returns the runs in a campaign's verdict, each with the label of its folder.</summary>
    private static List<(string Label, CampaignCard.Run Run)> ListDecided(
        JsonElement runs, Dictionary<string, RunCard> verdicts) =>
    [
        .. from run in runs.ValueKind == JsonValueKind.Array ? runs.EnumerateArray().ToList() : []
           where run.ValueKind == JsonValueKind.Object
           let label = RunLocator.Label(Member(run, "folder"))
           let card = verdicts.GetValueOrDefault(label)
           let seconds = double.TryParse(Member(run, "seconds"), CultureInfo.InvariantCulture, out var took) ? took : 0
           select (label, new CampaignCard.Run(Member(run, "id"), seconds, card?.Id, card?.Verdict, Error: null)
           {
               Outcome = Member(run, "reason") == "not-tested" ? "untested" : Member(run, "verdict"),
           }),
    ];

    private static string Member(JsonElement run, string name) =>
        run.TryGetProperty(name, out var member) ? member.ToString() : "";

    /// <summary>Creates a run's entry, without a link if the run is not in this store.</summary>
    private static CampaignCard.Run Run(
        CampaignEntry entry, Dictionary<string, RunCard> verdicts, ILookup<string, string?> outcomes)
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
