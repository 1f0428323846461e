using System.Collections.Immutable;
using System.Text.Json;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Records.Campaigns.Merging;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Sorting;

/// <summary>
/// <c>open-runs.json</c>: the runs whose new causes have failed a night or left it undecided. The next night repeats
/// them first. Otherwise it could pass with other plans, and make the regression a part of the last good build.
/// </summary>
internal static class OpenRuns
{
    private const string FileName = "open-runs.json";

    /// <summary>Lists a run for each such cause, and those of earlier nights that this one has not settled.</summary>
    public static ImmutableArray<CampaignRun> List(CampaignResult result)
    {
        var hasLaterFailure = result.Find<LastGoodResult>() is { LaterFailures.IsEmpty: false };
        var doubted = LastGoodResult.ListDoubts(result).Select(check => check.Name).ToHashSet(StringComparer.Ordinal);
        var own =
            from same in CauseSorting.ListNew(result.Final.Where(run =>
                hasLaterFailure || run.Counted != Verdict.Valid || doubted.Contains(run.Run.Id)))
            select same.MaxBy(one => one.Cause.Violations / one.Run.Entry.Seconds).Run.Run;
        var earlier = (result.Baseline?.OpenRuns ?? []).Concat(result.Campaign.Runs.Where(run => run.IsOpen));
        var settled = result.Final.Except(result.Undecided.Where(run => run.Sorted is null)).Select(run => run.Run.Id);
        return
        [
            .. own.UnionBy(
                earlier.ExceptBy(settled, run => run.Id, StringComparer.Ordinal),
                run => run.Id,
                StringComparer.Ordinal),
        ];
    }

    public static void Write(CampaignResult result, string folder)
    {
        var path = Path.Combine(folder, FileName);
        var runs = List(result).Select(run => ShardFile.Store(run, skipped: null)).ToList();
        if (runs is [] || result.Find<LastGoodResult>() is null)
            File.Delete(path);
        else
            AtomicFile.Write(path, file => JsonSerializer.Serialize(file, runs, ShardFile.Options));
    }

    /// <exception cref="JsonException">The file is damaged.</exception>
    public static IEnumerable<CampaignRun> Read(string folder, ImmutableArray<Fault> faults)
    {
        var path = Path.Combine(folder, FileName);
        return !File.Exists(path) ? [] : StoredJson
            .Parse<List<ShardFile.Run>>(File.ReadAllBytes(path), ShardFile.Options)
            .ConvertAll(run => run.Restore(path, faults) with { IsOpen = true });
    }
}
