using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Records.Costs;
using Elastickv.Jepsen.Harness.Records.Points;
using Elastickv.Jepsen.Harness.Records.Twins;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Stages;

internal static class StageResults
{
    private static readonly Func<string, IStageResult?>[] Readers =
    [
        folder => new FixedBugsResult(FixedBugs.Read(folder)),
        LivesResult.Read,
        folder => TwinReport.Read(folder) is { } twins ? new AnswersResult(twins) : null,
        folder => PointReport.Read(folder) is { } points ? new PointsResult(points) : null,
        folder => CostReport.Read(folder) is { } cost ? new CostResult(cost) : null,
        SkippedStages.Read,
        OverdueStages.Read,
    ];

    public static ImmutableArray<IStageResult> Read(string folder) =>
        [.. Readers.Select(read => read(folder)).OfType<IStageResult>()];

    public static ImmutableArray<IStageResult> Merge(IEnumerable<IStageResult> results) =>
        [.. results.GroupBy(one => one.GetType()).Select(same => same.Aggregate((sum, later) => sum.Merge(later)))];
}
