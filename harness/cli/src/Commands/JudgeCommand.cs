using System.Collections.Immutable;
using System.CommandLine;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Commands.Options;
using Elastickv.Jepsen.Cli.Jobs.Campaigns;
using Elastickv.Jepsen.Cli.Jobs.Twins;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Merging;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Lives;

namespace Elastickv.Jepsen.Cli.Commands;

/// <summary><c>judge DIRECTORY</c>: rechecks a stored run, even an interrupted one.</summary>
internal static class JudgeCommand
{
    private const string Summary = "Check a stored run again, including one that was interrupted. Without "
        + "--known-issues, the run's own lists and its --accept-known apply. If the result changes, the earlier one is "
        + "kept in verdict.previous.json and summary.previous.txt.";

    public static Command Create(ImmutableArray<Fault> faults)
    {
        var directory =
            new RunArgument("Folder of a stored run. A campaign is decided again from its trials. Runs in tar "
            + "archives, or anywhere below a folder, get one line each and are left unchanged. "
            + $"A file {LifeLog.FileName}, or the folder of twins, has its lives decided again.");
        var (archive, known, verbose) =
            (new ArchiveOption(), new KnownIssueOptions(), ClusterOptions.CreateVerboseOption());
        var approvals = new ApprovalsOption("For lives, the approved changes to apply. [default: the stored ones]");
        var command = new Command("judge", Summary) { directory, archive, verbose, approvals };
        foreach (var option in known.All)
            command.Add(option);
        command.SetAction(async (parsed, cancel) =>
        {
            var folder = new RunFolder(Path.TrimEndingDirectorySeparator(Path.GetFullPath(parsed.GetRequiredValue(directory))));
            if (HasLives(folder.Root))
            {
                var stored = StoredComparison.Read(folder.Root, known.ReadForLives(parsed), approvals.Read(parsed));
                return Print(stored.DecideAlone(), parsed.InvocationConfiguration.Output);
            }

            if (NewCauses.IsCampaign(folder.Root))
            {
                return known.All.FirstOrDefault(option => ProjectOptions.IsOnCommandLine(parsed, option)) is { } given
                    ? throw new BadInputException($"{given.Name} is for a run, not a campaign: {Remedy(folder)}")
                    : ShowCampaign(folder, approvals.Read(parsed), faults, parsed.InvocationConfiguration.Output);
            }

            if (ProjectOptions.IsOnCommandLine(parsed, approvals))
                throw new BadInputException($"{approvals.Name} is for lives: leave it out for a run.");
            if (Recordings.Find(folder.Root) is [_, ..] recordings)
            {
                var all = new Recordings(faults, run => known.Read(parsed, run), parsed.InvocationConfiguration.Output)
                {
                    IsVerbose = parsed.GetValue(verbose),
                };
                return await all.JudgeAsync(folder.Root, recordings, cancel);
            }

            var issues = known.Read(parsed, folder);
            var ending = new RunEnding(folder, faults, issues, parsed.InvocationConfiguration.Output)
            {
                Archive = archive.Read(parsed),
                IsVerbose = parsed.GetValue(verbose),
            };
            using var inUse = RunLock.Share(folder);
            var verdict = await ending.JudgeAsync(cancel);
            ending.Print();
            return issues.Policy.Decide(verdict).ExitCode;
        });
        return command;
    }

    private static bool HasLives(string path) => StoredComparison.IsLog(path)
        || (!NewCauses.IsCampaign(path)
            && new[] { LifeLog.FileName, TwinReport.FileName }.Any(name => File.Exists(Path.Combine(path, name))));

    private static int Print(TwinReport report, TextWriter output)
    {
        foreach (var line in report.ListDetails().Append("").Append(report.FormatHeadline()))
            output.WriteLine(line);
        return ExitCode.Of(report.Verdict);
    }

    /// <summary>A campaign's runs keep their verdicts, because the disks of the valid ones were removed.</summary>
    private static int ShowCampaign(
        RunFolder folder, ApprovedChanges? approved, ImmutableArray<Fault> faults, TextWriter output)
    {
        if (StoredCampaign.IsWhole(folder.Target))
        {
            var result = new StoredCampaign(bugs: null, approved, faults).Decide(folder.Target);
            output.WriteLine(PrintableText.Of($"The runs keep their verdicts. To check one again, {Remedy(folder)}"));
            output.Write(CampaignConclusion.Of(result, folder.Root));
            return ExitCode.Of(result.Verdict);
        }

        var name = TopLevelJson.Read(folder.Verdict, "verdict").GetValueOrDefault("verdict").ToString();
        if (name is not ("valid" or "invalid" or "unknown") || !File.Exists(folder.Summary))
            throw new BadInputException($"{folder.Root} is a campaign without a result: resume it, or {Remedy(folder)}");
        output.WriteLine(PrintableText.OfLines(File.ReadAllText(folder.Summary)).TrimEnd());
        output.WriteLine(PrintableText.Of($"Nothing was checked again. For that, {Remedy(folder)}"));
        output.WriteLine($"{name.ToUpperInvariant()}: the campaign keeps its stored verdict");
        return ExitCode.Of(VerdictName.Parse(name));
    }

    private static string Remedy(RunFolder folder)
    {
        var campaign = new CampaignFolder(folder.Target, IsResumed: true);
        var run = JournalFile.Read<CampaignEntry>(campaign.RunList).Select(entry => entry.Folder).OfType<string>()
            .Select(path => RunLocator.Locate(campaign, path))
            .FirstOrDefault(Directory.Exists);
        return $"name the folder of one of its runs{(run is null ? "." : $", such as {run}")}";
    }
}
