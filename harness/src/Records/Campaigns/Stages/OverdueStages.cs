using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Stages;

/// <summary><c>overdue.txt</c>: what a deadline, a signal or a kill has left unfinished.</summary>
internal sealed record OverdueStages(ImmutableArray<string> Lines) : IStageResult
{
    private const string FileName = "overdue.txt";

    public static OverdueStages? Read(string folder) =>
        LineFile.Read(folder, FileName) is [_, ..] lines ? new(lines) : null;

    public void Write(string folder) => LineFile.Write(folder, FileName, Lines);

    public StageReport Describe(CampaignResult result) =>
        new("deadlines", [new("stages", Verdict.Unknown, string.Join("; ", Lines))])
        {
            Clause = string.Join("; ", Lines),
            Fields = [("overdue-stages", Lines)],
        };

    public IStageResult Merge(IStageResult later) =>
        new OverdueStages([.. Lines.Union(((OverdueStages)later).Lines, StringComparer.Ordinal)]);
}
