using System.Text.Json;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Campaigns;

/// <summary>
/// The runs that a campaign has begun. A suite that is killed once a run is judged, for example while it uploads to a
/// slow archive, has no line of it in the journal yet. Its verdict counts all the same, above all an invalid one.
/// </summary>
/// <param name="folder">The campaign's.</param>
public sealed class RunUnderWay(CampaignFolder folder)
{
    private readonly Lock _lock = new();

    private string File => Path.Combine(folder.Root, "under-way.json");

    /// <summary>Remembers a run before anything happens in its folder. Several runs may begin at once.</summary>
    public void Begin(string id, RunFolder run)
    {
        lock (_lock)
        {
            CampaignEntry[] begun = [.. Read(), new CampaignEntry(id, Seconds: 0, run.Root, Error: null)];
            AtomicFile.Write(File, stream => JsonSerializer.Serialize(stream, begun, JsonSerializerOptions.Web));
        }
    }

    /// <summary>Puts one run into the journal that was judged and is not there. What was cut off is run again.</summary>
    /// <returns>That run, which no archive may have yet; null if there is no more.</returns>
    /// <exception cref="StoreException">Another process writes the journal.</exception>
    public RunFolder? Settle()
    {
        using var journal = new Journal<CampaignEntry>(folder.Journal);
        foreach (var begun in Unrecorded(journal.Entries))
        {
            var run = new RunFolder(begun.Folder!);
            if (!System.IO.File.Exists(run.Verdict))
                continue;
            var took = System.IO.File.GetLastWriteTimeUtc(run.Verdict) - run.Started.UtcDateTime;
            journal.Append(begun with { Seconds = took.TotalSeconds });
            return run;
        }

        return null;
    }

    /// <summary>The runs that were begun and are not in the journal.</summary>
    internal IEnumerable<CampaignEntry> Unrecorded(IReadOnlyList<CampaignEntry> journal) =>
        Read().Where(begun => begun.Folder is not null && !journal.Any(entry => entry.Folder == begun.Folder));

    /// <summary>Earlier versions stored one run and not a list.</summary>
    private CampaignEntry[] Read()
    {
        var text = System.IO.File.Exists(File) ? System.IO.File.ReadAllText(File) : "[]";
        var list = text.StartsWith('{') ? $"[{text}]" : text;
        return JsonSerializer.Deserialize<CampaignEntry[]>(list, JsonSerializerOptions.Web) ?? [];
    }
}
