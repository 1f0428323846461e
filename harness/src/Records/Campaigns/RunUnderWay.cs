using System.Text.Json;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Campaigns;

/// <summary>
/// Tracks a campaign's started runs, so that a verdict still counts if the suite is killed before journaling it, for
/// example during a slow archive upload.
/// </summary>
internal sealed class RunUnderWay(CampaignFolder folder)
{
    private readonly Lock _lock = new();

    private string File => Path.Combine(folder.Root, "under-way.json");

    /// <summary>Records that a run has started, before anything is written to its folder. Thread-safe.</summary>
    public void Begin(string id, RunFolder run)
    {
        lock (_lock)
        {
            CampaignEntry[] begun = [.. Read(), new CampaignEntry(id, Seconds: 0, run.Root, Error: null)];
            AtomicFile.Write(File, stream => JsonSerializer.Serialize(stream, begun, JsonSerializerOptions.Web));
        }
    }

    /// <summary>
    /// Adds one finished but unrecorded run to the campaign's journal. Interrupted runs are left to be rerun.
    /// </summary>
    /// <returns>That run, which may not be archived yet; null if none remains.</returns>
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

    /// <summary>Reads the started runs. Also accepts the single-object format of earlier versions.</summary>
    private CampaignEntry[] Read()
    {
        var text = System.IO.File.Exists(File) ? System.IO.File.ReadAllText(File) : "[]";
        var list = text.StartsWith('{') ? $"[{text}]" : text;
        return JsonSerializer.Deserialize<CampaignEntry[]>(list, JsonSerializerOptions.Web) ?? [];
    }
}
