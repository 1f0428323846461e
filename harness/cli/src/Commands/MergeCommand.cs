using System.Collections.Immutable;
using System.CommandLine;
using Elastickv.Jepsen.Cli.Commands.Help;
using Elastickv.Jepsen.Cli.Commands.Options;
using Elastickv.Jepsen.Cli.Jobs.Campaigns;
using Elastickv.Jepsen.Cli.Launch.KnownIssues;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.Campaigns.Merging;
using Elastickv.Jepsen.Harness.Records.Campaigns.Sorting;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Commands;

/// <summary><c>merge PATH... --out DIR</c>: combines a campaign's shards into one verdict.</summary>
internal static class MergeCommand
{
    private const string Summary = "Merge the shards of a campaign into one verdict, JUnit file and summary.";

    private const string Details = """
        A missing or unfinished shard makes the verdict unknown, unless another shard found a violation.
        If a shard is there twice, a failure in either stands. Shards of different campaigns or builds are refused.
        Exit codes: 0 valid, 1 invalid, 2 unknown; 255 if no run could be carried out.

        If GITHUB_STEP_SUMMARY is set, the summary is appended to that file.
        """;

    public static DetailedCommand Create(ImmutableArray<Fault> faults)
    {
        var paths = new Argument<string[]>("path")
        {
            Description = "Campaign folders, or any folders above them, such as downloaded CI artifacts.",
            Arity = ArgumentArity.OneOrMore,
        };
        var target = new Option<string>("--out")
        {
            Description = "The folder for report.html, verdict.json, junit.xml, summary.md and summary.txt.",
            HelpName = "dir",
            Required = true,
        };
        var baseline = new BaselineOption();
        var required = new RequiredPromisesOption();
        var lists = new Option<string[]>("--known-issues")
        {
            Description = "A newer list of known bugs, or 'elastickv' for the shipped one. The promises that it breaks "
                + "are not kept. The runs keep their verdicts. Can be repeated.",
            HelpName = "list",
            Arity = ArgumentArity.OneOrMore,
        };
        var command = new DetailedCommand("merge", Summary, Details) { paths, target, baseline, required, lists };
        command.SetAction(async (parsed, _) =>
        {
            var (promises, sources) =
                (required.Read(parsed), KnownIssueLists.RemoveNone(parsed.GetValue(lists) ?? []));
            var newer = KnownIssueLists.Combine(sources).FindAll(issue => !issue.IsFixed && !LawfulEntry.Is(issue));
            var (own, earlier) = (ActiveTrial.Current.Journal, baseline.Read(parsed, faults));
            own.Add(new JournalRecord.Carried(earlier?.Open ?? OpenRuns.None));
            var journals = ShardSearch.ReadShards(
                parsed.GetRequiredValue(paths), own, new([.. promises], [.. sources], [.. newer]), faults);
            var path = parsed.GetRequiredValue(target);
            journals = journals.ConvertAll(journal => RunLocator.RelocateRuns(journal, path));
            var result = Ledger.Decide(journals) with { Baseline = earlier };
            var folder = CreateFolder(path);
            Keep(journals, folder.Root);
            result = result with { Stages = [.. result.Stages.Select(stage => stage.CopyFiles(folder.Root))] };
            return await CampaignReports.WriteAsync(result, folder, parsed.InvocationConfiguration.Output);
        });
        return command;
    }

    /// <summary>Stores the journals, so that <c>judge</c>, <c>approve</c> and the next night need no shard.</summary>
    private static void Keep(List<StoredJournal> journals, string folder)
    {
        JournalFiles.Clear(folder);
        Parallel.ForEach(
            journals.OrderByDescending(one => one.Records.Length).DistinctBy(one => one.Head.Id),
            journal => JournalFiles.Write(journal with { Folder = folder }));
        foreach (var answers in journals.SelectMany(one => one.All<JournalRecord.Answered>()))
            answers.Report.CopyReproductions(folder);
    }

    private static CampaignFolder CreateFolder(string path)
    {
        try
        {
            var folder = new CampaignFolder(Directory.CreateDirectory(path).FullName, IsResumed: false);
            return File.Exists(folder.Order) || File.Exists(new RunFolder(folder.Root).Plan)
                ? throw new BadInputException($"--out {path} holds a campaign or a run, whose reports would be overwritten: name another folder.")
                : folder;
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new BadInputException($"cannot create --out {path}: {exception.Message} Name another folder.", exception);
        }
    }
}
