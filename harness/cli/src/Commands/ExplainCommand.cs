using System.Collections.Immutable;
using System.CommandLine;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Records.Campaigns.Merging;
using Elastickv.Jepsen.Harness.Records.Comparisons;
using Elastickv.Jepsen.Harness.Records.Outcomes;
using Elastickv.Jepsen.Harness.Records.Reports.Explanations;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Commands;

/// <summary><c>explain DIRECTORY</c>: a judged run as a bug report for the database's authors.</summary>
internal static class ExplainCommand
{
    public static Command Create(ImmutableArray<Fault> faults)
    {
        var directory = new Argument<string>("directory")
        {
            Description = "Folder of a run with a verdict, or of a campaign for each of its new causes.",
            DefaultValueFactory = _ => $"{StoreLocation.Default}/latest",
        };
        var command = new Command("explain", "Print a bug report in Markdown: build, expected and observed behaviour, proof, and steps to reproduce.") { directory };
        command.SetAction(parsed => parsed.InvocationConfiguration.Output.WriteLine(parsed.GetRequiredValue(directory) switch
        {
            "" => throw new BadInputException("name the folder of a run or a campaign."),
            var path when NewCauses.IsCampaign(path) => ExplainCampaign(path, faults),
            var path => ExplainRun(path, faults),
        }));
        return command;
    }

    private static string ExplainRun(string directory, ImmutableArray<Fault> faults)
    {
        var run = StoredRun.Load(directory, faults);
        var verdict = StoredVerdict.Read(run.Folder, directory);
        var blamed = StoredOutcome.ReadBlamed(run.Folder);
        verdict = verdict with { Causes = [.. CauseIdentity.Rank(verdict.Causes, CauseIdentity.Of, blamed)] };
        return verdict.Causes.IsEmpty ? "There is nothing to explain: the run is valid." : BugReport.Of(run, verdict).TrimEnd();
    }

    /// <summary>Each cause once, from the quickest run that shows it.</summary>
    private static string ExplainCampaign(string directory, ImmutableArray<Fault> faults)
    {
        var (seen, reports) = (new HashSet<string>(StringComparer.Ordinal), new List<string>());
        foreach (var (run, verdict) in NewCauses.OfCampaign(directory))
        {
            var causes = verdict.Causes.RemoveAll(cause => !seen.Add(CauseIdentity.Of(cause).Name));
            if (!causes.IsEmpty)
                reports.Add(BugReport.Of(StoredRun.Load(run.Root, faults), verdict with { Causes = causes }).TrimEnd());
        }

        return reports.Count == 0
            ? "There is nothing to explain: the campaign has no new cause. Its summary.txt says what it left undecided."
            : string.Join("\n\n---\n\n", reports);
    }
}
