using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Records.Archives;
using Elastickv.Jepsen.Harness.Records.Replay;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Launch.Archives;

/// <summary>
/// Uploads a checked run to an archive. A failed upload prints the command to retry it and does not affect the verdict.
/// </summary>
internal static class ArchiveUpload
{
    public static async Task SendAsync(IArchive? archive, RunFolder run, ImmutableArray<Fault> faults, TextWriter output, CancellationToken cancellationToken)
    {
        await using var verdict = File.OpenRead(run.Verdict);
        await SendAsync(archive, StoredRun.Load(run.Root, faults), VerdictFile.Read(verdict, run.Verdict), output, cancellationToken);
    }

    /// <param name="archive">The destination; null for the archive of the run's store, if any.</param>
    public static async Task SendAsync(IArchive? archive, StoredRun run, RunVerdict verdict, TextWriter output, CancellationToken cancellationToken)
    {
        var target = archive ?? (RunStore.Of(run.Folder) is { } store ? new SqliteArchive(store.Archive) : null);
        if (target is null)
            return;
        try
        {
            await Task.Run(() => target.AddAsync(RunExtract.Of(run, verdict), cancellationToken), cancellationToken);
            if (archive is not null)
                output.WriteLine($"archived in {target.Address}");
        }
        catch (StoreException)
        {
            // The run never started, so there is nothing to archive.
        }
        catch (Exception e)
        {
            var reason = e is OperationCanceledException ? "it was cancelled" : ErrorLine.Of(e.Message);
            var command = ShellWords.Join(
                [
                    Executable.Name,
                    "archive",
                    run.Folder.Target,
                    .. archive is null ? [] : (string[])["--to", archive.Address]
                ]);
            output.WriteLine($"not archived: {reason}. The run is stored; archive it later with: {command}");
        }
    }
}
