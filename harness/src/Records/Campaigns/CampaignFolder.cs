using System.Text.Json;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Campaigns;

/// <summary>
/// A campaign's folder, <c>store/campaigns/TIME</c>. It holds the request (<c>order.json</c>), the journals, and the
/// reports and other files that are made from those.
/// </summary>
/// <param name="IsResumed">Whether the folder already existed.</param>
internal sealed record CampaignFolder(string Root, bool IsResumed)
{
    /// <summary>The format version in <c>order.json</c> and <c>verdict.json</c>. A folder that names none has version 1.</summary>
    public const int CurrentVersion = 2;

    private const string Name = "campaigns";

    public string RunList => Path.Combine(Root, "runs.jsonl");

    public string JUnit => Path.Combine(Root, "junit.xml");

    /// <summary>The campaign's verdict as JSON, with its causes, gaps and waivers.</summary>
    public string Verdict => Path.Combine(Root, "verdict.json");

    public string Markdown => Path.Combine(Root, "summary.md");

    public string Summary => Path.Combine(Root, "summary.txt");

    /// <summary>The path of <c>order.json</c>, which stores the campaign's request as string pairs.</summary>
    public string Order => Path.Combine(Root, "order.json");

    private string Over => Path.Combine(Root, "over");

    /// <summary>Whether the campaign has finished and will not be resumed.</summary>
    public bool IsOver => File.Exists(Over);

    /// <summary>Every campaign that was started in a store, the newest first.</summary>
    public static IEnumerable<CampaignFolder> All(string store) =>
        AllWithMerges(store).Where(folder => File.Exists(folder.Order));

    /// <summary>Also lists the results of merges, which have a verdict but no request or journal.</summary>
    public static IEnumerable<CampaignFolder> AllWithMerges(string store)
    {
        var all = Path.Combine(store, Name);
        return Directory.Exists(all)
            ? Directory.GetDirectories(all)
                .OrderDescending(StringComparer.Ordinal)
                .Select(folder => new CampaignFolder(Path.GetFullPath(folder), IsResumed: true))
                .Where(folder => File.Exists(folder.Order) || File.Exists(folder.Verdict))
            : [];
    }

    /// <summary>Opens the newest unfinished campaign with the same request, or creates a new folder.</summary>
    /// <param name="store">The folder of all runs.</param>
    /// <param name="order">All parameters that must match for earlier runs to be reused.</param>
    /// <exception cref="StoreException">The store cannot be written.</exception>
    public static CampaignFolder Open(string store, IReadOnlyDictionary<string, string> order, DateTimeOffset now)
    {
        var text = JsonSerializer.Serialize(order);
        var runs = new RunStore(store);
        var opened = All(store).FirstOrDefault(folder => !folder.IsOver && File.ReadAllText(folder.Order) == text)
            ?? new CampaignFolder(runs.Create(Name, now).Root, IsResumed: false);
        if (!opened.IsResumed)
            File.WriteAllText(opened.Order, text);
        runs.MarkLatest(new RunFolder(opened.Root));
        return opened;
    }

    /// <summary>Marks the campaign as finished, so that it is not resumed.</summary>
    public void Close() => File.WriteAllText(Over, "");
}
