using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports;
using Elastickv.Jepsen.Harness.Records.Replay;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Harness.Records.Twins;

namespace Elastickv.Jepsen.Cli.Jobs.Repro;

/// <summary>Stores a failed life with its logs, disks and picture, and makes it the last result.</summary>
internal static class KeptLife
{
    private const string NodesFolder = "nodes";

    /// <summary>Adds lines that name the files. A store that cannot be written does not change the verdict.</summary>
    public static ReproResult Keep(ReproResult result, RunSubject node, string store)
    {
        if (result.Life is not { } failed)
            return result;
        try
        {
            return result with { Details = [.. result.Details, .. Write(failed, node, new(store))] };
        }
        catch (Exception failure) when (failure is StoreException or IOException or UnauthorizedAccessException)
        {
            return result with { Details = [.. result.Details, $"No logs or disks were kept: {failure.Message}"] };
        }
    }

    private static string[] Write(FailedLife failed, RunSubject node, RunStore store)
    {
        var folder = store.Create("repro", TimeProvider.System.GetUtcNow());
        foreach (var file in failed.Outcome.Files.Where(file => file is { LinkTarget: null, IsPipe: false }))
        {
            var path = Path.Combine(folder.Root, NodesFolder, file.Path);
            Directory.CreateDirectory(Path.GetDirectoryName(path)!);
            File.WriteAllBytes(path, file.ReadContent().Span);
            File.SetUnixFileMode(path, UnixFileMode.UserRead | UnixFileMode.UserWrite);
        }

        var report = new TwinReport("base", Provenance.Name(node), Seed: 0)
        {
            Differences = [failed.ToDifference(NodesFolder)],
        }.WriteReproductions(folder.Root);
        report.Write(folder.Root);
        var item = new TwinItems(report, node).List()[0];
        File.WriteAllText(folder.Report, CampaignPage.Format(item, report.Candidate));
        store.MarkLatest(folder);
        return
        [
            .. failed.File is null ? [$"replay: {item.Command}"] : (string[])[],
            $"Logs and disks: {item.Files}",
            $"Report: {folder.Report}",
        ];
    }
}
