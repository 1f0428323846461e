using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Reports;

/// <summary>
/// Frees disk space after a campaign. Runs that did not pass are kept whole. A passing run keeps its disks only if it
/// is the report's example of a cause.
/// </summary>
internal static class CampaignStorage
{
    /// <exception cref="IOException">A file cannot be written. Every run still opens.</exception>
    /// <exception cref="StoreException">A run is in use.</exception>
    public static void Reduce(CampaignResult result, CancellationToken stop)
    {
        var examples =
            CampaignCause.Of(result).Select(cause => cause.Quickest.Entry.Folder).ToHashSet(StringComparer.Ordinal);
        foreach (var outcome in result.Outcomes.Where(
            one => one is { Verdict: Verdict.Valid, Outcome.NewCauses.IsEmpty: true }
                && Directory.Exists(one.Entry.Folder)))
        {
            stop.ThrowIfCancellationRequested();
            var run = new RunFolder(outcome.Entry.Folder!);
            if (examples.Contains(run.Root))
            {
                RemoveCapturedNodes(run);
                RunCompaction.Compact(run, targetBytes: 0, stop);
            }
            else
            {
                DiskRemoval.Remove(run);
                File.Delete(run.Canaries);
            }

            HistoryCompression.KeepOneCopy(run);
        }
    }

    /// <summary>Deletes node data that the final capture duplicates. Keeps the logs, to which reports refer.</summary>
    private static void RemoveCapturedNodes(RunFolder run)
    {
        foreach (var node in Directory.Exists(run.Nodes) ? Directory.GetDirectories(run.Nodes) : [])
        {
            if (!Directory.Exists(run.Capture(CaptureLabel.Final, Path.GetFileName(node))))
                continue;
            foreach (var file in Directory.GetFiles(node).Where(file => Path.GetExtension(file) != ".log"))
                File.Delete(file);
            foreach (var data in Directory.GetDirectories(node))
                Directory.Delete(data, recursive: true);
        }
    }
}
