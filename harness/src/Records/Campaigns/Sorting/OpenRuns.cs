using System.Collections.Immutable;
using System.Text.Json;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Records.Campaigns.Merging;
using Elastickv.Jepsen.Harness.Records.Campaigns.Stages;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Sorting;

/// <summary>
/// <c>open-runs.json</c>: what has failed a night or left it undecided. The next night repeats it first. Otherwise it
/// could pass with other plans, and make the regression a part of the last good build.
/// </summary>
/// <param name="Seed">The seed of the answers and the lives, if either has not passed.</param>
internal sealed record OpenRuns(ImmutableArray<CampaignRun> Runs, ulong? Seed)
{
    private const string FileName = "open-runs.json";

    public static OpenRuns None { get; } = new([], Seed: null);

    /// <summary>Keeps a run for each such cause, and what this night has not settled of earlier ones.</summary>
    public static OpenRuns Of(CampaignResult result)
    {
        var hasLaterFailure = result.Find<LastGoodResult>() is { LaterFailures.IsEmpty: false };
        var doubted = LastGoodResult.ListDoubts(result).Select(check => check.Name).ToHashSet(StringComparer.Ordinal);
        var own =
            from run in result.Final
            where run.HasViolations && (hasLaterFailure || run.Counted != Verdict.Valid || doubted.Contains(run.Run.Id))
            from cause in run.Outcome.NewCauses
            group (run, cause) by CauseSorting.Name(cause) into same
            select same.MaxBy(one => one.cause.Violations / one.run.Entry.Seconds).run.Run;
        var before = result.Baseline?.Open ?? None;
        var settled = result.Final.Except(result.Undecided.Where(run => run.Sorted is null)).Select(run => run.Run.Id);
        var unsettled = before.Runs.Concat(result.Campaign.Runs.Where(run => run.IsOpen))
            .ExceptBy(settled, run => run.Id, StringComparer.Ordinal);
        var failed = new[] { result.Find<LivesResult>()?.Stored, result.Find<AnswersResult>() }
            .FirstOrDefault(stage => stage is { Twins.Verdict: not Verdict.Valid });
        return new(
            [.. own.UnionBy(unsettled, run => run.Id, StringComparer.Ordinal)],
            result.Verdict == Verdict.Valid ? null : before.Seed ?? failed?.Twins.Seed);
    }

    /// <param name="folders">A campaign, a merge, or the shards of one campaign.</param>
    /// <exception cref="JsonException">A file is damaged.</exception>
    public static OpenRuns Read(IEnumerable<string> folders, ImmutableArray<Fault> faults) => folders
        .Select(folder => Path.Combine(folder, FileName)).Where(File.Exists).Aggregate(None, (all, path) =>
        {
            var stored = StoredJson.Parse<Stored>(File.ReadAllBytes(path), ShardFile.Options);
            var runs = stored.Runs.Select(run => run.Restore(path, faults) with { IsOpen = true });
            return new([.. all.Runs, .. runs], all.Seed ?? stored.Seed);
        });

    public void Write(string folder)
    {
        var path = Path.Combine(folder, FileName);
        var stored = new Stored([.. Runs.Select(run => ShardFile.Store(run, skipped: null))], Seed);
        if (Runs.IsEmpty && Seed is null)
            File.Delete(path);
        else
            AtomicFile.Write(path, file => JsonSerializer.Serialize(file, stored, ShardFile.Options));
    }

    private sealed record Stored(List<ShardFile.Run> Runs, ulong? Seed = null);
}
