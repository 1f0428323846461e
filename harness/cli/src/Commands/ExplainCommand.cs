using System.Collections.Immutable;
using System.CommandLine;
using Elastickv.Jepsen.Cli.KnownIssues;
using Elastickv.Jepsen.Cli.Rollouts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Records.Campaigns.Merging;
using Elastickv.Jepsen.Harness.Records.Comparisons;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Outcomes;
using Elastickv.Jepsen.Harness.Records.Replay;
using Elastickv.Jepsen.Harness.Records.Reports.Explanations;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Commands;

/// <summary><c>explain DIRECTORY</c>: a judged run as a bug report for the database's authors.</summary>
internal static class ExplainCommand
{
    public static Command Create(ImmutableArray<Fault> faults)
    {
        var directory = new RunArgument(
            "Folder of a run with a verdict, or of a campaign for each of its new causes; or the id of a known issue.");
        var command = new Command("explain", "Print a bug report in Markdown: build, expected and observed behaviour, proof, and steps to reproduce.") { directory };
        command.SetAction(parsed => parsed.InvocationConfiguration.Output.WriteLine(parsed.GetRequiredValue(directory) switch
        {
            var id when !Path.Exists(id) && FindIssue(id) is { } issue => ExplainIssue(issue),
            var path when NewCauses.IsCampaign(path) => ExplainCampaign(path, faults),
            var path => ExplainRun(path, faults),
        }));
        return command;
    }

    private static KnownIssue? FindIssue(string id) => Drafts.ReadLists([], target: null)
        .Find(issue => string.Equals(issue.Id, id, StringComparison.OrdinalIgnoreCase));

    private static string ExplainIssue(KnownIssue issue)
    {
        var described = IssueDescription.Find(issue.Link ?? "");
        (string Name, string? Value)[] facts =
        [
            ("Trigger", described?.Trigger),
            ("Effect", described?.Effect),
            ("Signature", string.Join(", ", issue.Signature.Select(signature => Markdown.Code(signature)))),
            ("To reproduce it", issue.Scenario is { } scenario ? Markdown.Code(Reproduce(scenario)) : null),
            ("To treat it as fixed", Markdown.Code($"--drop-known {ShellWords.Quote(issue.Id)}")),
            ("Link", described is null ? Markdown.Text(issue.Link) : null),
        ];
        var lines = facts.Where(fact => fact.Value is { Length: > 0 }).Select(fact => $"- {fact.Name}: {fact.Value}");
        return $"# {Markdown.Text(issue.Id)}\n\n{Markdown.Text(issue.Summary)}\n\n{string.Join('\n', lines)}";

        string Reproduce(string name) => $"{Executable.Name} scenario {ShellWords.Quote(name)} --node-binary ./elastickv"
            + (described is null ? "" : $" --known-issues {KnownIssueFile.Shipped}");
    }

    private static string ExplainRun(string directory, ImmutableArray<Fault> faults)
    {
        var run = StoredRun.LoadWithoutKeys(directory, faults);
        var verdict = StoredVerdict.Read(run.Folder, directory);
        verdict = verdict with { Causes = StoredOutcome.RankCauses(run.Folder, verdict) };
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
                reports.Add(BugReport.Of(StoredRun.LoadWithoutKeys(run.Root, faults), verdict with { Causes = causes }).TrimEnd());
        }

        return reports.Count == 0
            ? "There is nothing to explain: the campaign has no new cause. Its summary.txt says what it left undecided."
            : string.Join("\n\n---\n\n", reports);
    }
}
