using System.Collections.Immutable;
using System.CommandLine;
using System.Text;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Commands.Options;
using Elastickv.Jepsen.Cli.Launch.Projects;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Merging;
using Elastickv.Jepsen.Harness.Records.Judging;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Workloads;

namespace Elastickv.Jepsen.Cli.Commands;

/// <summary>
/// <c>formats DIRECTORY</c>: drafts format-inventory entries for unrecognized data that a build wrote.
/// </summary>
internal static class FormatsCommand
{
    private const string Summary = "Print the lines that describe the new log entries, rows, files and refusals of a "
        + "run. Each is a claim about your build, so review it. The exit code is 2 if a format stays unknown.";

    /// <summary>
    /// The maximum number of passes that suggest format inventory entries. Accepting one format can expose others, such
    /// as those inside an envelope.
    /// </summary>
    private const int MaxRounds = 5;

    public static Command Create(ImmutableArray<Fault> faults)
    {
        var directory = new RunArgument("Folder of a run or a campaign.");
        var addTo = new Option<string?>("--add-to")
        {
            Description = "Also adds the lines to this file. Its lines and comments stay.",
            HelpName = "file",
        };
        var shipped = new Option<bool>("--shipped") { Description = "Prints what the suite knows by itself." };
        var command = new Command("formats", Summary) { directory, addTo, shipped };
        command.SetAction((parsed, cancel) => Task.Run(() => Run(parsed, cancel), cancel));
        return command;

        int Run(ParseResult parsed, CancellationToken cancel)
        {
            var (output, error) = (parsed.InvocationConfiguration.Output, parsed.InvocationConfiguration.Error);
            var (target, named) = (parsed.GetValue(addTo), parsed.GetValue<string?>(FormatsOption.Name));
            if (target is "" || (parsed.GetValue(shipped) && target is not null))
                throw new BadInputException("give --add-to a file and a run, or give --shipped alone.");
            if (parsed.GetValue(shipped))
            {
                output.Write(Inventory.Shipped.Text);
                return ExitCode.Valid;
            }

            var file = target ?? named ?? "";
            var before = Path.Exists(file) ? FormatsOption.Read(file) : InventoryFile.Parse("", file);
            var (after, open) = (before, new List<Finding>());
            foreach (var folder in FindRuns(parsed.GetRequiredValue(directory)))
                after = Complete(after, file, StoredRun.Load(folder, faults), open, cancel);
            var added = after.Lines.Skip(before.Lines.Count).ToList();
            added.ForEach(line => output.WriteLine($"  {line},"));
            if (added.Count == 0)
                error.WriteLine("There is no line to add.");
            else if (target is not null)
                Save(after, target, isNamed: named is not null, error);
            foreach (var finding in open.DistinctBy(one => one.Kind, StringComparer.Ordinal))
                error.WriteLine(ErrorLine.Of($"No new line can settle this: {finding.Message}"));
            return open.Count == 0 ? ExitCode.Valid : ExitCode.Unknown;
        }
    }

    /// <summary>Returns the run itself, or a campaign's runs that still have their disks.</summary>
    private static IEnumerable<string> FindRuns(string path)
    {
        if (!NewCauses.IsCampaign(path))
            return [path];
        var campaign = new CampaignFolder(new RunFolder(Path.GetFullPath(path)).Target, IsResumed: true);
        return JournalFile.Read<CampaignEntry>(campaign.RunList).Select(entry => entry.Folder).OfType<string>()
            .Select(folder => RunLocator.Locate(campaign, folder))
            .Where(folder => Directory.Exists(new RunFolder(folder).Captures));
    }

    private static Inventory Complete(
        Inventory known, string file, StoredRun run, List<Finding> open, CancellationToken cancel)
    {
        using var progress = Heartbeat.Start("judging", Console.Error);
        using var workload = WorkloadCatalogue.Create(run.Plan, TimeProvider.System);
        for (var round = 0; ; round++)
        {
            // Without given entries a run is checked with its stored ones, so add those first.
            var own = known.Apply(() => RunFormats.Choose(run.Folder.Root));
            var results = own.Apply(() => RunJudge.Evaluate(run, workload, cancel)).Results;
            var lines = SuggestedLines.Of(results).Concat(own.Additions)
                .Where(line => line.Names.All(name => known.Find(line.Topic, name) is null)).ToList();
            if (lines.Count == 0 || round == MaxRounds)
            {
                open.AddRange(results.SelectMany(result => result.Findings).Where(one =>
                    one.Is(EnvelopeKinds.WrongClaim) || KindCatalogue.Of(one.Kind).Advice == Remedies.CheckFormat));
                return known;
            }

            known = InventoryFile.Parse(InventoryFile.Append(known.Text, lines), file);
        }
    }

    private static void Save(Inventory inventory, string file, bool isNamed, TextWriter error)
    {
        try
        {
            var link =
                File.Exists(file) ? File.ResolveLinkTarget(Path.GetFullPath(file), returnFinalTarget: true) : null;
            AtomicFile.Write(link?.FullName ?? file, stream => stream.Write(Encoding.UTF8.GetBytes(inventory.Text)));
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new BadInputException(
                $"cannot write {file}: name a file in a folder that you can write to.", failure);
        }

        var hint = isNamed ? "" : $" Name it as \"formats\" in {ProjectFile.Name}, or with {FormatsOption.Name}.";
        error.WriteLine(ErrorLine.Of($"Added them to {file}. Review them, and judge the run again.{hint}"));
    }
}
