using System.Collections.Immutable;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Stages;

/// <summary><c>skipped.txt</c>: the stages that were left out because the campaign had already failed.</summary>
internal sealed record SkippedStages(ImmutableArray<string> Names) : IStageResult
{
    private const string FileName = "skipped.txt";

    public static SkippedStages? Read(string folder) =>
        LineFile.Read(folder, FileName) is [_, ..] names ? new(names) : null;

    public void Write(string folder) => LineFile.Write(folder, FileName, Names);

    public StageReport Describe(CampaignResult result) =>
        new("skipped stages", [.. Names.Select(name => new StageCheck(name, null, "the campaign had already failed"))])
        {
            Summary = $"Skipped after the first failure: {string.Join(", ", Names)}.",
            Fields = [("skipped-stages", Names)],
        };

    public IStageResult Merge(IStageResult later) =>
        new SkippedStages([.. Names.Union(((SkippedStages)later).Names, StringComparer.Ordinal)]);
}
