using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports.Document;
using Elastickv.Jepsen.Harness.Records.Reports;
using Elastickv.Jepsen.Harness.Records.Twins;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Stages;

/// <summary>The result of a campaign's differential test.</summary>
internal sealed record AnswersResult(TwinReport Twins) : IStageResult
{
    public StageReport Describe(CampaignResult result) => Describe(
        result,
        ("twins", "same-answers", "Answers"),
        $"Two clusters got the same requests, of seed {Twins.Seed}: {Twins.Describe()}.");

    /// <param name="names">The names of the JUnit suite and JSON field, of the JUnit case, and of the section.</param>
    public StageReport Describe(CampaignResult result, (string Suite, string Case, string Title) names, string? lead)
    {
        var (text, doubts) = (TwinHeadline.Summarize(Twins), Twins.ListDoubts());
        var items = new TwinItems(Twins, result.Campaign.Tested.Subjects.FirstOrDefault()).List()
            .ToLookup(item => item.Tone == Tone.Bad);
        var details = items[true].SelectMany(item => ItemText.FormatWhole(item.Text, item));
        return new(names.Suite, [new(names.Case, Twins.Verdict, Twins.Describe()) { Details = details }])
        {
            Clause = Twins is { Verdict: Verdict.Valid, Differences: [] } ? null : text,
            Harm = Twins.FindHarm(),
            Summary = Twins.Verdict == Verdict.Valid ? $"{names.Title}: {text}." : null,
            Figures = Twins.Measurements.Select(one => one.Describe()).Concat(
                from line in Twins.NotCompared
                where line.EndsWith(TwinReport.LateCases, StringComparison.Ordinal)
                select $"Not run in the {line}."),
            Problems = Twins.Verdict == Verdict.Unknown
                ? [ReportItem.Problem(Verdict.Unknown, text) with { Evidence = [.. doubts.Skip(1)] }]
                : items[true].Select(item => item with { Next = Advise(item) }).Concat(
                    from item in items[false]
                    where item.Label == TwinReport.OldBug
                    select item with { Label = CampaignProblems.Warning, Text = $"[{item.Label}] {item.Text}" }),
            Sections = TwinSections.List(Twins, items[false], names.Title, lead),
            Fields = [(names.Suite, Twins)],
        };
    }

    public IStageResult CopyFiles(string folder) => new AnswersResult(Twins.CopyReproductions(folder));

    private Advice Advise(ReportItem failure)
    {
        if (Twins.Baseline == TwinReport.Clear)
            return new("Fix the code, or list the bug as known. To see the finding again:", failure.Command);
        if (Twins.FindHarm() is not null)
            return new("Fix your change: no approval can accept this finding. To see it again:", failure.Command);
        if (Twins.FormatApproveCommand() is not { } command)
        {
            return new(
                "Fix each change that you did not intend. An earlier release wrote this result, so for the others "
                    + "compare again, then approve.",
                null);
        }

        return new(
            "Fix each change that you did not intend. If all are intended, approve them on this result or its "
                + "downloaded artifact, and commit what that writes:",
            command);
    }
}
