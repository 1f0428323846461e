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
    /// <summary>The part of a comparison's time that is left if the base's answers are stored.</summary>
    private const double StoredShare = 0.75;

    private const int MaxSamples = 5;

    private readonly List<ICampaignStage> _shortened =
        [.. stages.Where(stage => baseFolder is { } folder && stage.IsShortenedBy(folder))];

    /// <summary>Whether the base's answers were stored when the campaign began.</summary>
    public bool IsStored => _shortened.Count > 0;

    private string? File => baseFolder is null ? null : Path.Combine(baseFolder, $"times-{HashConditions()}.jsonl");

    /// <summary>The share of its speed with which a stage advances beside another.</summary>
    private double Pace => order.JobsBeside / (double)order.Jobs;

    public static async Task<StageTimes> FindAsync(
        CampaignOrder order, IReadOnlyList<ICampaignStage> stages, CancellationToken stop)
    {
        try
        {
            return order is { Kind.IsAboutChange: true, Against: { } against }
                ? new(order, stages, BuildKey.NameFolder(order.Store, await BuildKey.FindAsync(against, null, stop)))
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
        List<double> planned =
        [
            .. stages.Select(stage =>
                (stage is RunsStage ? CampaignEstimate.EstimateRuns(order, finished) : stage.Duration).TotalSeconds),
        ];
        var kept = File is null || finished.Count > 0 ? [] : CacheFile.Read<Sample>(File);
        var samples = kept.Where(one => one.Seconds.Count == stages.Count).TakeLast(MaxSamples).ToList();
        var times = new List<StageTime>();
        foreach (var (at, stage) in stages.Index())
        {
            var seconds = planned[at] == 0 ? 0 : samples.DefaultIfEmpty(new(false, planned)).Average(one =>
                one.Seconds[at] * (!one.IsStored && _shortened.Contains(stage) ? StoredShare : 1));
            var isBeside = at > 0 && order.JobsBeside > 0 && stage.MayStartBeside(stages[at - 1]);

            // Runs that fill a budget gain nothing.
            if (isBeside && (samples.Count > 0 || !order.AddsRuns))
                seconds = Math.Max(seconds - (Pace * times[^1].Time.TotalSeconds), 0);
            times.Add(new(stage.Name, TimeSpan.FromSeconds(seconds), isBeside));
        }

        return times;
    }

    /// <summary>Keeps the times of a campaign that has run all of its stages in full.</summary>
    public void Keep(IReadOnlyList<StageTime> took)
    {
        var alone = took.Select((stage, at) =>
            stage.Time.TotalSeconds + (stage.IsBeside ? Pace * took[at - 1].Time.TotalSeconds : 0));
        if (File is { } path)
            CacheFile.Append(path, new Sample(IsStored, [.. alone.Select(seconds => Math.Round(seconds))]));
    }

    private string HashConditions()
    {
        var conditions = $"{Subjects.SuiteVersion} {Environment.ProcessorCount} {order.Jobs} {order.Shard} "
            + $"{order.AddsRuns} {string.Join(' ', stages.Select(stage => $"{stage.Name} {stage.Limit}"))}";
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(conditions)))[..16];
    }

    /// <param name="Seconds">The time that each stage would have taken alone.</param>
    private sealed record Sample(bool IsStored, List<double> Seconds);
}
