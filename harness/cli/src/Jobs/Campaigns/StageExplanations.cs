using System.Collections.Immutable;
using System.Text.Json;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Jobs.Repro;
using Elastickv.Jepsen.Cli.Launch.KnownIssues;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.Campaigns.Merging;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports;
using Elastickv.Jepsen.Harness.Records.Campaigns.Stages;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Reports;
using Elastickv.Jepsen.Harness.Records.Reports.Explanations;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Nemesis;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>
/// Formats Markdown bug reports for a campaign's failures outside its runs: regressed bugs, failed lives, and replies
/// that differ between builds.
/// </summary>
internal static class StageExplanations
{
    /// <param name="folder">A campaign or merge folder.</param>
    /// <exception cref="BadInputException">Its verdict is damaged.</exception>
    public static List<string> List(string folder, KnownIssueChoice known)
    {
        var stored = Read(new CampaignFolder(folder, IsResumed: true));
        var files = new ReproFiles(known with { Sources = [KnownIssueFile.Shipped, .. known.Sources] });
        return
        [
            .. from bug in stored.FixedBugs ?? []
               where bug.Verdict == Verdict.Invalid
               let issue = files.Issues.Find(one => one.Id == bug.Id)
               let entry = issue is null ? "" : $"\n\n{IssueReport.Format(issue, files)}"
               select Format(bug.Title, bug.ListLines()) + entry,
            .. from report in stored.Comparisons
               from bug in report.ListBugs().Zip(new TwinItems(report).List())
               where bug.Second.Tone == Tone.Bad
               let script = ScriptChapter.Format(report.LocateReproduction(bug.First[0]))
               select string.Join(
                   "\n\n", script.Prepend(Format(bug.Second.Text, ItemText.Format(bug.Second, isWhole: true)))),
        ];
    }

    /// <summary>Lists the failed lives and answers of a campaign, a merge or a comparison.</summary>
    public static List<ReportItem> ListFailures(string folder) =>
    [
        .. Read(new CampaignFolder(folder, IsResumed: true)).Comparisons
            .SelectMany(report => new TwinItems(report).List())
            .Where(item => item.Tone == Tone.Bad),
    ];

    private static string Format(string title, IEnumerable<string> proof) =>
        $"# {Markdown.Text(title)}\n\n{Markdown.Block(proof)}";

    private static Stored Read(CampaignFolder folder)
    {
        if (!File.Exists(folder.Verdict))
        {
            var result = File.Exists(folder.Order)
                && ShardSearch.Read(folder.Root, FaultCatalogue.All) is [_, ..] journals
                ? Ledger.Decide(journals)
                : null;
            return new(
                result?.Find<FixedBugsResult>()?.Sent,
                result?.Find<AnswersResult>()?.Twins ?? TwinReport.Read(folder.Root),
                result?.Find<LivesResult>()?.Stored.Twins);
        }

        try
        {
            using var file = File.OpenRead(folder.Verdict);
            return JsonSerializer.Deserialize<Stored>(file, CampaignVerdictFile.Options) ?? new();
        }
        catch (JsonException failure)
        {
            throw new BadInputException($"{folder.Verdict} is damaged: merge the campaign again.", failure);
        }
    }

    private sealed record Stored(
        ImmutableArray<FixedBug>? FixedBugs = null, TwinReport? Twins = null, TwinReport? Lives = null)
    {
        public IEnumerable<TwinReport> Comparisons => new[] { Lives, Twins }.OfType<TwinReport>();
    }
}
