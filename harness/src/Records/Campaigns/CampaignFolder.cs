using System.Text.Json;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Campaigns;

/// <summary>
/// Where a campaign keeps what it knows, <c>store/campaigns/&lt;time&gt;</c>: <c>order.json</c>, what it was asked for; <c>runs.jsonl</c>, its journal;
/// <c>under-way.json</c>, the runs that were begun; <c>shard.json</c> and <c>verdicts/</c>, what a merge needs;
/// and once it is over <c>verdict.json</c>, <c>junit.xml</c>,
/// <c>summary.md</c> and <c>summary.txt</c>.
/// </summary>
/// <param name="Root">The folder.</param>
/// <param name="IsResumed">Whether it was begun before, and not finished.</param>
public sealed record CampaignFolder(string Root, bool IsResumed)
{
    /// <summary>The format version in <c>order.json</c> and <c>verdict.json</c>. A folder that names none has version 1.</summary>
    public const int CurrentVersion = 2;

    private const string Name = "campaigns";

    public string Journal => Path.Combine(Root, "runs.jsonl");

    public string JUnit => Path.Combine(Root, "junit.xml");

    /// <summary>The campaign's verdict as JSON, with its causes, gaps and waivers.</summary>
    public string Verdict => Path.Combine(Root, "verdict.json");

    public string Markdown => Path.Combine(Root, "summary.md");

    public string Summary => Path.Combine(Root, "summary.txt");

    /// <summary>What was asked for, as a JSON object of texts.</summary>
    public string Order => Path.Combine(Root, "order.json");

    private string Over => Path.Combine(Root, "over");

    /// <summary>Whether the next campaign of the same order begins anew.</summary>
    public bool IsOver => File.Exists(Over);

    /// <summary>Every campaign of a store, the newest first.</summary>
    public static IEnumerable<CampaignFolder> All(string store)
    {
        var all = Path.Combine(store, Name);
        return Directory.Exists(all)
            ? Directory.GetDirectories(all).OrderDescending(StringComparer.Ordinal).Select(folder => new CampaignFolder(Path.GetFullPath(folder), IsResumed: true)).Where(folder => File.Exists(folder.Order))
            : [];
    }

    /// <summary>The folder of the newest campaign of the same order that is not over, otherwise a new one.</summary>
    /// <param name="store">The folder of all runs.</param>
    /// <param name="order">Everything that decides what is run on what: only then is a run worth as much as one that was made before.</param>
    /// <param name="now">The time.</param>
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

    /// <summary>The next campaign of the same order begins anew.</summary>
    public void Close() => File.WriteAllText(Over, "");
}
