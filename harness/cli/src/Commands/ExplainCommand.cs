using System.Collections.Immutable;
using System.CommandLine;
using Elastickv.Jepsen.Cli.Commands.Options;
using Elastickv.Jepsen.Cli.Jobs.Campaigns;
using Elastickv.Jepsen.Cli.Jobs.Repro;
using Elastickv.Jepsen.Cli.Launch.KnownIssues;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Records.Campaigns.Merging;
using Elastickv.Jepsen.Harness.Records.Comparisons;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Outcomes;
using Elastickv.Jepsen.Harness.Records.Reports.Explanations;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Harness.Records.Twins;

namespace Elastickv.Jepsen.Cli.Commands;

/// <summary><c>explain DIRECTORY</c>: prints a Markdown bug report for a run, campaign or known issue.</summary>
internal static class ExplainCommand
{
    public static Command Create(ImmutableArray<Fault> faults)
    {
        var directory = new RunArgument(
            "Folder of a run with a verdict, or of a campaign for each of its new causes; or the id of a known issue.");
        var command = new Command("explain", "Print a bug report in Markdown: build, expected and observed behaviour, proof, and steps to reproduce.") { directory };
        var known = new KnownIssueOptions();
        command.Add(known.All.Single(option => option.Name == "--known-issues"));
        command.SetAction(async (parsed, stop) =>
        {
            var report = parsed.GetRequiredValue(directory) switch
            {
                var id when !Path.Exists(id) && await ExplainIssueAsync(id, known.Read(parsed), stop) is { } text =>
                    text,
                var path when NewCauses.IsCampaign(path) || TwinReport.Read(path) is not null =>
                    ExplainCampaign(path, known.Read(parsed), faults),
                var path => ExplainRun(path, faults),
            };
            await parsed.InvocationConfiguration.Output.WriteLineAsync(report.AsMemory(), stop);
        });
        return command;
    }

    /// <summary>Formats a known issue's report. Returns null if the argument does not look like an issue id.</summary>
    private static async Task<string?> ExplainIssueAsync(string id, KnownIssueChoice known, CancellationToken stop)
    {
        var files = new ReproFiles(known with { Sources = [KnownIssueFile.Shipped, .. known.Sources] });
        var all = files.Issues;
        if (IssueLookup.Find(id, all) is { } issue)
            return IssueReport.Format(issue, files, await FindCommitAsync(stop));
        return id is [_, '-', >= '0' and <= '9', ..] ? throw IssueLookup.Refuse(id, all) : null;
    }

    /// <summary>Returns the commit of the Go checkout around the working directory; null if there is none.</summary>
    private static async Task<string?> FindCommitAsync(CancellationToken stop)
    {
        if (GoCheckout.FindModule(".") is not { } module)
            return null;
        try
        {
            var (git, lines) = (new ExternalTool("git", module, "install it"), new List<string>());
            return await git.RunAsync(["rev-parse", "--short=9", "HEAD"], lines.Add, stop) is null ? lines[0] : null;
        }
        catch (BadInputException)
        {
            return null;
        }
    }

    private static string ExplainRun(string directory, ImmutableArray<Fault> faults)
    {
        var run = StoredRun.LoadWithoutKeys(directory, faults);
        var verdict = StoredVerdict.Read(run.Folder, directory);
        verdict = verdict with { Causes = StoredOutcome.RankCauses(run.Folder, verdict) };
        return verdict.Causes.IsEmpty
            ? "There is nothing to explain: the run is valid."
            : BugReport.Of(run, verdict, describeFile: ScriptChapter.Format).TrimEnd();
    }

    /// <summary>
    /// Formats one bug report per new failure cause in a campaign, using the shortest run that shows the cause.
    /// The folder of a comparison or of a failed life has no runs.
    /// </summary>
    private static string ExplainCampaign(string directory, KnownIssueChoice known, ImmutableArray<Fault> faults)
    {
        var seen = new HashSet<string>(StringComparer.Ordinal);
        var reports = StageExplanations.List(directory, known);
        foreach (var (run, verdict) in NewCauses.IsCampaign(directory) ? NewCauses.OfCampaign(directory) : [])
        {
            var causes = verdict.Causes.RemoveAll(cause => !seen.Add(CauseIdentity.Of(cause).Key));
            if (!causes.IsEmpty)
            {
                var stored = StoredRun.LoadWithoutKeys(run.Root, faults);
                reports.Add(
                    BugReport.Of(stored, verdict with { Causes = causes }, directory, ScriptChapter.Format).TrimEnd());
            }
        }

        return reports.Count == 0
            ? "There is nothing to explain: it has no new cause. Its summary.txt or twins.txt says what is unknown."
            : string.Join("\n\n---\n\n", reports);
    }
}
