using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Records.Archives;
using Elastickv.Jepsen.Harness.Records.Replay;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Launch.Archives;

/// <summary>Sends a run to an archive once it is judged. Whatever happens to that, the verdict stands: what was not sent is told, with the command that sends it later.</summary>
internal static class ArchiveUpload
{
    /// <summary>Sends a run that was judged earlier.</summary>
    public static async Task SendAsync(IArchive? archive, RunFolder run, ImmutableArray<Fault> faults, TextWriter output, CancellationToken cancellationToken)
    {
        await using var verdict = File.OpenRead(run.Verdict);
        await SendAsync(archive, StoredRun.Load(run.Root, faults), VerdictFile.Read(verdict, run.Verdict), output, cancellationToken);
    }

    /// <param name="archive">Where to; null for the archive of the run's store, if it is in one.</param>
    /// <param name="run">The run.</param>
    /// <param name="verdict">Its judgement.</param>
    /// <param name="output">Where it is told.</param>
    public static async Task SendAsync(IArchive? archive, StoredRun run, RunVerdict verdict, TextWriter output, CancellationToken cancellationToken)
    {
        var target = archive ?? (RunStore.Of(run.Folder) is { } store ? new SqliteArchive(store.Archive) : null);
        if (target is null)
            return;
        try
        {
            await Task.Run(() => target.AddAsync(RunExtract.Of(run, verdict), cancellationToken), cancellationToken);
            if (archive is not null)
                await output.WriteLineAsync($"archived in {target.Address}");
        }
        catch (StoreException)
        {
            // It never began, and there is nothing to keep of it.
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
            await output.WriteLineAsync($"not archived: {reason}. The run is stored; archive it later with: {command}");
        }
    }
}
