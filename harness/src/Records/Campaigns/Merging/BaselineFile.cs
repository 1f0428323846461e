using System.Collections.Immutable;
using System.Text.Json;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.Campaigns.Promises;
using Elastickv.Jepsen.Harness.Records.Campaigns.Releases;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports;
using Elastickv.Jepsen.Harness.Records.Campaigns.Sorting;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Merging;

/// <summary>Loads the earlier campaign given by <c>--baseline</c>.</summary>
internal static class BaselineFile
{
    private const string VerdictName = "verdict.json";

    /// <param name="path">The output of a merge, a campaign's <c>verdict.json</c>, or whatever a merge accepts.</param>
    /// <param name="faults">The fault catalogue.</param>
    /// <exception cref="StoreException">It holds no campaign, or several.</exception>
    public static Baseline Read(string path, ImmutableArray<Fault> faults)
    {
        try
        {
            if (FindVerdict(path) is { } file)
            {
                return new Baseline(path, [.. Causes(file, "causes"), .. Causes(file, "baseline", "not-retested")])
                {
                    Promises = ReadList<PromiseRecord>(file, "promises"),
                    Open = ReadOpen(Path.GetDirectoryName(Path.GetFullPath(file))!, faults),
                };
            }

            using var own = new CommandJournal([]);
            var result = Ledger.Decide(ShardSearch.ReadShards([path], own, new([], [], []), faults));

            // A shard compared itself with the whole baseline, so what it did not retest says little.
            var carried = result.Sources is [var (shard, folder)] && shard == Shard.Whole
                ? Causes(Path.Combine(folder, VerdictName), "baseline", "not-retested")
                : [];
            return new Baseline(path, [.. CampaignCause.Of(result).Select(cause => cause.Record), .. carried])
            {
                Promises = [.. PromiseRow.ListAll(result).Select(row => new PromiseRecord(row.Promise.Id, row.Status))],
                Open = OpenRuns.None.Add(OpenRuns.Of(result)),
            };
        }
        catch (StoreException exception)
        {
            throw new StoreException($"--baseline: {exception.Message}", exception);
        }
        catch (Exception exception) when (ShardSearch.IsReadFailure(exception))
        {
            throw new StoreException(
                $"--baseline {path} is not a campaign's verdict: {exception.Message} Name a campaign folder or the output of merge.", exception);
        }
    }

    /// <summary>
    /// Returns the path itself if it is a file, else the single merged verdict below it, or null if there is none.
    /// </summary>
    private static string? FindVerdict(string path)
    {
        if (File.Exists(path))
            return Has(path, "campaign") ? path : throw new JsonException("it has no field campaign.");
        var merged = ShardSearch.Files(path, VerdictName).Where(file => !IsOfRun(file) && Has(file, "shards")).ToList();
        return merged.Count <= 1
            ? merged.FirstOrDefault()
            : throw new StoreException($"{path} holds several merged campaigns, such as {merged[0]} and {merged[1]}: name one.");

        static bool IsOfRun(string file) => File.Exists(new RunFolder(Path.GetDirectoryName(file)!).Plan);
    }

    private static OpenRuns ReadOpen(string folder, ImmutableArray<Fault> faults) => OpenRuns.None.Add(
        JournalFiles.AreIn(folder)
            ? OpenRuns.Of(Ledger.Decide(ShardSearch.Read(folder, faults)))
            : OldCampaign.ReadOpen(folder, faults));

    private static bool Has(string file, string field)
    {
        using var document = JsonDocument.Parse(File.ReadAllText(file));
        return document.RootElement.TryGetProperty(field, out _);
    }

    private static ImmutableArray<CauseRecord> Causes(string file, params string[] fields) =>
        ReadList<CauseRecord>(file, fields);

    private static ImmutableArray<T> ReadList<T>(string file, params string[] fields)
    {
        if (!File.Exists(file))
            return [];
        using var document = JsonDocument.Parse(File.ReadAllText(file));
        var element = document.RootElement;
        foreach (var field in fields)
        {
            if (!element.TryGetProperty(field, out element))
                return [];
        }

        return element.Deserialize<ImmutableArray<T>>(CampaignVerdictFile.Options);
    }
}
