using System.Security.Cryptography;
using System.Text;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;
using Elastickv.Jepsen.Harness.Records.Campaigns;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>Predicts the time of each stage of a campaign.</summary>
/// <remarks>
/// The times depend more on the machine and the node than on the plans. So a pull request that passes keeps its own
/// with the base's results, and the next ones announce those.
/// </remarks>
/// <param name="baseFolder">The folder of the base's stored results; null for none.</param>
internal sealed class StageTimes(CampaignOrder order, IReadOnlyList<ICampaignStage> stages, string? baseFolder = null)
{
    /// <summary>The part of a campaign's time that is left if the base's answers are stored.</summary>
    private const double StoredShare = 0.8;

    /// <summary>The part of its time that a stage adds if it shares the processors with a longer one.</summary>
    private const double BesideShare = 0.4;

    private const int MaxSamples = 5;

    /// <summary>Whether the base's answers were stored when the campaign began.</summary>
    public bool IsStored { get; } = baseFolder is { } folder && stages.Any(stage => stage.IsShortenedBy(folder));

    private string? File => baseFolder is null ? null : Path.Combine(baseFolder, $"times-{HashConditions()}.jsonl");

    public static TimeSpan Sum(IEnumerable<StageTime> times) =>
        times.Aggregate(TimeSpan.Zero, (sum, stage) => sum + stage.Time);

    public static async Task<StageTimes> FindAsync(
        CampaignOrder order, IReadOnlyList<ICampaignStage> stages, CancellationToken stop)
    {
        try
        {
            return order is { Kind.IsAboutChange: true, Against: { } against }
                ? new(order, stages, CacheFile.NameFolder(order.Store, await BuildKey.FindAsync(against, null, stop)))
                : new(order, stages);
        }
        catch (Exception failure) when (failure is ClusterException or EngineException or IOException)
        {
            // The comparison meets the same problem, and reports it.
            return new(order, stages);
        }
    }

    /// <param name="finished">The attempts completed before resuming.</param>
    public List<StageTime> Expect(IReadOnlyCollection<CampaignEntry> finished)
    {
        var planned = stages.Select((stage, at) => new StageTime(
            stage.Name,
            (stage is RunsStage ? CampaignEstimate.EstimateRuns(order, finished) : stage.Duration)
                * (stages.Index().Any(other => other.Item.Duration > stage.Duration
                    && (other.Index < at ? stage.MayStartBeside(other.Item) : other.Item.MayStartBeside(stage)))
                    ? BesideShare
                    : 1))).ToList();
        var usual = Sum(planned).TotalSeconds;
        var kept = File is null || finished.Count > 0 ? [] : CacheFile.Read<Sample>(File);
        var samples = kept.Exists(one => one.IsStored == IsStored) ? kept.Where(one => one.IsStored == IsStored) : kept;
        var seconds = samples.TakeLast(MaxSamples).DefaultIfEmpty(new(IsStored: false, usual))
            .Average(one => one.Seconds * (IsStored ? StoredShare : 1) / (one.IsStored ? StoredShare : 1));
        if (order.Budget != Timeout.InfiniteTimeSpan)
        {
            var spare = stages.Where(stage => stage.Duration == TimeSpan.Zero).Sum(one => one.Reserve.TotalSeconds);
            var whole = SortingTime.FindDeadline(order);
            var left = new RunBudget(order, finished, whole, TimeProvider.System).UntilEnd.TotalSeconds;
            seconds = order.Campaign.FillsBudget ? Math.Max(0, left - spare) : Math.Min(seconds, left);
        }

        return planned.ConvertAll(stage => stage with { Time = stage.Time * (usual == 0 ? 0 : seconds / usual) });
    }

    /// <summary>Keeps the time of a campaign that has run all of its stages in full.</summary>
    public void Keep(TimeSpan took)
    {
        if (File is { } path)
            CacheFile.Append(path, new Sample(IsStored, Math.Round(took.TotalSeconds)));
    }

    private string HashConditions()
    {
        var conditions = $"{Subjects.SuiteVersion} {Environment.ProcessorCount} {order.Jobs} {order.Shard} "
            + $"{order.AddsRuns} {string.Join(' ', stages.Select(stage => $"{stage.Name} {stage.Duration}"))}";
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(conditions)))[..16];
    }

    private sealed record Sample(bool IsStored, double Seconds);
}
