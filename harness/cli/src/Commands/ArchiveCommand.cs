using System.Collections.Immutable;
using System.CommandLine;
using System.Globalization;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Commands.Options;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Records.Archives;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Commands;

/// <summary><c>archive RUN…</c>: adds stored runs to an archive, including runs whose upload failed.</summary>
internal static class ArchiveCommand
{
    public static Command Create(ImmutableArray<Fault> faults)
    {
        var folders = new Argument<string[]>("run")
        {
            Description = "Folders of runs that have a verdict, or the folder of a store for all its runs.",
            DefaultValueFactory = _ => [StoreLocation.Default],
        };
        var to = new ArchiveOption("--to", "PostgreSQL database to archive them in, written as for rollout --archive. [default: the file archive.db in the store]");
        var command = new Command("archive", "Add stored runs and their histories to the archive that trends reads. Runs that are already archived are skipped.") { folders, to };
        command.SetAction((parsed, stop) => ArchiveAsync(parsed.GetRequiredValue(folders), to.Read(parsed), faults, parsed.InvocationConfiguration.Output, stop));
        return command;
    }

    private static async Task<int> ArchiveAsync(string[] folders, IArchive? named, ImmutableArray<Fault> faults, TextWriter output, CancellationToken stop)
    {
        var (added, known, refused) = (0, 0, 0);
        foreach (var archive in folders
            .SelectMany(Runs)
            .GroupBy(
                found => named?.Address ?? (found.Store ?? StoreOf(found.Run)).Archive,
                found => found.Run,
                StringComparer.Ordinal))
        {
            var target = named ?? new SqliteArchive(archive.Key);
            var there = await target.ReadIdentitiesAsync(stop);
            foreach (var run in archive)
            {
                stop.ThrowIfCancellationRequested();
                try
                {
                    var isNew = !there.Contains(RunIdentity.Of(run)) && await target.AddAsync(Read(run, faults), stop);
                    (added, known) = isNew ? (added + 1, known) : (added, known + 1);
                    if (isNew)
                        output.WriteLine($"archived {run.Label}");
                }
                catch (Exception e) when (e is StoreException or PlanException or MalformedInputException)
                {
                    refused++;
                    output.WriteLine($"left out {run.Label}: {ErrorLine.Of(e.Message)}");
                }
            }
        }

        output.WriteLine(
            string.Create(CultureInfo.InvariantCulture, $"{added} archived, {known} were there, {refused} left out"));
        return refused > 0 && added + known == 0 ? ExitCode.BadInput : ExitCode.Valid;
    }

    /// <summary>Lists the runs in a run or store folder. The store is null for a run folder.</summary>
    private static List<(RunFolder Run, RunStore? Store)> Runs(string folder)
    {
        if (File.Exists(new RunFolder(folder).Plan))
            return [(new RunFolder(Path.GetFullPath(folder)), null)];
        var store = new RunStore(Path.GetFullPath(folder));
        var runs = store.Runs.Select(run => (run, (RunStore?)store)).ToList();
        return runs.Count > 0 ? runs : throw new BadInputException($"{folder} holds no run: name the folder of a run, for example store/latest, or of a store.");
    }

    private static RunStore StoreOf(RunFolder run) =>
        RunStore.Of(run) ?? throw new BadInputException($"{run.Root} is not in a store, so it has no default archive: name one with --to postgres://…");

    private static ArchivedRun Read(RunFolder folder, ImmutableArray<Fault> faults)
    {
        using var stream = File.OpenRead(folder.Verdict);
        return RunExtract.Of(StoredRun.Load(folder.Root, faults), VerdictFile.Read(stream, folder.Verdict));
    }
}
