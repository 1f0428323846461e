using System.Collections.Immutable;
using System.CommandLine;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Commands.Options;
using Elastickv.Jepsen.Cli.Jobs.Repro;
using Elastickv.Jepsen.Cli.Launch.KnownIssues;
using Elastickv.Jepsen.Cli.Launch.Projects;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Records.Campaigns.Merging;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Commands;

/// <summary><c>known-issue DIRECTORY...</c>: drafts known issues for the new causes of runs and campaigns.</summary>
internal static class KnownIssueCommand
{
    public static Command Create(ImmutableArray<Fault> faults)
    {
        var directories = new Argument<string[]>("directory")
        {
            Description = "Folders of runs, campaigns or comparisons with lives. More runs give a better entry. "
                + "Of a nightly with --last-good, only the old bugs are drafted. [default: the last one]",
            Arity = ArgumentArity.ZeroOrMore,
        };
        var addTo = new Option<string?>("--add-to")
        {
            Description = "Adds the entries to this file instead of printing them. Its entries and comments stay.",
            HelpName = "file",
        };
        var lists = new Option<string[]>("--known-issues")
        {
            Description = "A list that the runs were checked with, besides the shipped one and that of --add-to. Can be "
                + $"repeated. [default: {KnownIssueFile.Name} in this folder, if there is one]",
            HelpName = "list",
        };
        var shipped = new Option<bool>("--shipped") { Description = $"Prints the list '{KnownIssueFile.Shipped}'." };
        var fixes = new Option<string[]>("--fixed")
        {
            Description = $"Marks these bugs as fixed, in {FixedBugFolder.Name}/ beside the project file, so that "
                + "campaigns fail if one comes back.",
            HelpName = "ids",
            AllowMultipleArgumentsPerToken = true,
        };
        var summary = $"Draft entries for {KnownIssueFile.Name}, one for each cause that is not known yet. "
            + "The runs are checked with them, and the exit code is 2 if one stays invalid.";
        var command = new Command("known-issue", summary) { directories, addTo, lists, shipped, fixes };
        command.SetAction((parsed, cancel) => Task.Run(() => Run(parsed, cancel), cancel));
        return command;

        int Run(ParseResult parsed, CancellationToken cancel)
        {
            var (output, error) = (parsed.InvocationConfiguration.Output, parsed.InvocationConfiguration.Error);
            var (paths, file) = (parsed.GetValue(directories) ?? [], parsed.GetValue(addTo));
            if (parsed.GetValue(fixes) is [_, ..] ids)
                return RecordFixes(parsed, ids, paths.Length > 0, [addTo, lists, shipped]);
            if (parsed.GetValue(shipped) ? paths.Length > 0 || file is not null : paths.Contains(""))
                throw new BadInputException("name the folder of a run or a campaign, or give --shipped alone.");
            if (parsed.GetValue(shipped))
            {
                output.Write(KnownIssueFile.ReadShippedText());
                return ExitCode.Valid;
            }

            var session = new DraftSession(faults, Drafts.ReadLists(parsed.GetValue(lists) ?? [], file), error);
            AddRuns(session, paths.Length > 0 ? paths : [RunArgument.Latest], faults);
            var isAccepted = session.Verify(cancel);
            output.Write(file is null
                ? KnownIssueAppender.Append(null, session.Entries).Text
                : Describe(Drafts.AddTo(file, session.Entries, ScenariosCommand.Export), file));
            return isAccepted ? ExitCode.Valid : ExitCode.Unknown;
        }
    }

    private static int RecordFixes(ParseResult parsed, string[] ids, bool namesRuns, Option[] others)
    {
        if (namesRuns || others.Any(option => ProjectOptions.IsOnCommandLine(parsed, option)))
            throw new BadInputException("--fixed only records fixes: leave out runs and other options.");
        foreach (var line in FixRecorder.Record(ProjectOptions.FindSource(parsed), ids))
            parsed.InvocationConfiguration.Output.WriteLine(ErrorLine.Of(line));
        return ExitCode.Valid;
    }

    private static string Describe(IReadOnlyList<string> added, string file) => ErrorLine.Of(added.Count == 0
        ? $"There is nothing new to add to {file}."
        : $"Added {string.Join(", ", added)} to {file}.") + "\n"
        + (added.Count == 0 ? "" : "Give each entry the id and link of its bug report.\n");

    /// <summary>
    /// Drafts known issues from the invalid runs, and throws if none is invalid. Other runs are skipped, since a race
    /// does not show on every seed.
    /// </summary>
    private static void AddRuns(DraftSession session, string[] paths, ImmutableArray<Fault> faults)
    {
        var passed = 0;
        foreach (var campaign in paths.Where(NewCauses.IsCampaign))
            session.KeepOldBugs(campaign);
        var withLives = paths.Where(session.AddLives).ToList();
        foreach (var folder in paths.SelectMany(path =>
            NewCauses.IsCampaign(path) ? NewCauses.OfCampaign(path).Select(found => found.Run.Root)
            : withLives.Contains(path) ? [] : [path]))
        {
            var run = StoredRun.Load(folder, faults);
            var verdict = StoredVerdict.Read(run.Folder, folder);
            if (verdict.Verdict != Verdict.Invalid)
            {
                if (++passed < paths.Length)
                    continue;
                throw new BadInputException(
                    $"{folder} is {VerdictName.Of(verdict.Verdict)}, so it shows no bug; name an invalid run.");
            }

            if (verdict.Causes.Any(cause => cause.Signature is null))
            {
                throw new BadInputException($"the verdict of {folder} comes from an older version of the suite and has "
                    + $"no signatures; {StoredVerdict.FormatJudgeHint(folder)}");
            }

            session.Add(folder, run, verdict);
        }
    }
}
