using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Records.Campaigns.Sorting;
using Elastickv.Jepsen.Harness.Records.Costs;
using Elastickv.Jepsen.Harness.Records.Points;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Stages;

internal static class StageResults
{
    private static readonly Func<string, IStageResult?>[] Readers =
    [
        folder => new FixedBugsResult(FixedBugs.Read(folder)),
        LivesResult.Read,
        AnswersResult.Read,
        folder => PointReport.Read(folder) is { } points ? new PointsResult(points) : null,
        folder => CostReport.Read(folder) is { } cost ? new CostResult(cost) : null,
        RequestFilesResult.Read,
        LastGoodResult.Read,
        BaseSight.Read,
        SkippedStages.Read,
        OverdueStages.Read,
    ];

    public static ImmutableArray<IStageResult> Read(string folder) =>
        [.. Readers.Select(read => read(folder)).OfType<IStageResult>()];

    /// <summary>Deletes what a resumed campaign measures again, since it may have had another base before.</summary>
    /// <param name="comparesAnswers">Whether a stage will renew the answers or decide to keep them.</param>
    public static void DeleteStale(string folder, bool comparesAnswers)
    {
        CostResult.Delete(folder);
        LivesResult.Delete(folder);
        LastGoodResult.Delete(folder);
        if (!comparesAnswers)
            AnswersResult.Delete(folder);
    }

    public static ImmutableArray<IStageResult> Merge(IEnumerable<IStageResult> results) =>
        [.. results.GroupBy(one => one.GetType()).Select(same => same.Aggregate((sum, later) => sum.Merge(later)))];
}
