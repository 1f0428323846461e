using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Jobs.Points;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.Campaigns.Merging;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports;
using Elastickv.Jepsen.Harness.Records.Campaigns.Sorting;
using Elastickv.Jepsen.Harness.Records.Campaigns.Stages;
using Elastickv.Jepsen.Harness.Records.Points;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>Writes the reports of <c>campaign</c> and <c>merge</c>, and prints the conclusion.</summary>
internal static class CampaignReports
{
    /// <returns>The exit code.</returns>
    public static async Task<int> WriteAsync(CampaignResult result, CampaignFolder folder, TextWriter output)
    {
        if (PointProfile.Merge(result.Sources.Select(source => source.Folder)) is { } merged)
        {
            merged.Write(folder.Root);
            result = result with { CodeCoverage = [merged.Describe()] };
        }

        var markdown = MarkdownSummary.Of(result, folder.Root);
        await File.WriteAllTextAsync(folder.Summary, CampaignSummary.Of(result));
        await File.WriteAllTextAsync(folder.Markdown, markdown);
        await File.WriteAllTextAsync(
            Path.Combine(folder.Root, PromiseReport.PageName), PromiseReport.FormatPage(result, folder.Root));
        await File.WriteAllTextAsync(
            Path.Combine(folder.Root, CampaignPage.Name), CampaignPage.Format(result, folder.Root));
        SubjectFile.Write(folder, result.Campaign.Tested);
        CampaignViews.WriteOpen(folder, OpenRuns.Of(result));

        // A resumed comparison has replaced the file, and knows nothing of earlier failures.
        if (result.Sources.IsEmpty)
        {
            foreach (var stage in new[] { result.Find<AnswersResult>(), result.Find<LivesResult>()?.Stored })
                stage?.Twins.Write(stage.Twins.Folder!);
        }

        await using (var verdict = File.Create(folder.Verdict))
            CampaignVerdictFile.Write(result, verdict);
        await using (var junit = File.Create(folder.JUnit))
            JUnitReport.Write(result, junit);
        await JobSummary.AppendAsync(markdown, output);
        if (result.Find<PointsResult>()?.Points is { } points)
            WritePoints(points, folder, result.Campaign.Shard == Shard.Whole, output);
        if (Annotations.IsGitHubActions && result.Campaign.Shard == Shard.Whole)
        {
            foreach (var line in Annotations.Format(CampaignCause.Of(result).Where(cause => cause.IsWarning)))
                output.WriteLine(line);
        }

        output.Write(CampaignConclusion.Of(result, folder.Root));

        // In a merge, a run that executed but lost its files also has no verdict.
        return result is { IsFailure: true, Verdict: not Verdict.Invalid }
            && result.Final.All(outcome => outcome.Entry.Folder is null)
            ? ExitCode.Failure
            : ExitCode.Of(result.Verdict);
    }

    /// <param name="isWhole">False for a shard, whose missed statements another one may have executed.</param>
    private static void WritePoints(
        PointReport points, CampaignFolder folder, bool isWhole, TextWriter output)
    {
        // The next night reads the output of a merge.
        points.Write(folder.Root);

        if (points.Change is not { } change || !isWhole || !Annotations.IsGitHubActions)
            return;
        foreach (var line in Annotations.Format(change))
            output.WriteLine(line);
    }
}
