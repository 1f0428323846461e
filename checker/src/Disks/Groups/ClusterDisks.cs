using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Images;

namespace Elastickv.Jepsen.Checker.Disks.Groups;

/// <summary>
/// Splits the disks by cluster. A restored cluster shares its keys with its source, but not its log. An image that
/// holds only backups belongs to no cluster.
/// </summary>
internal static class ClusterDisks
{
    /// <summary>Returns one copy of the run per cluster, restricted to that cluster's disks.</summary>
    public static List<RunRecord> Split(RunRecord run)
    {
        var clusters = run.Disks.Where(image => !IsBackup(image))
            .GroupBy(image => image.Cluster, StringComparer.Ordinal)
            .Select(disks => run with { Disks = [.. disks] })
            .ToList();
        return run.Disks.IsEmpty || (clusters is [var only] && only.Disks.Length == run.Disks.Length)
            ? [run]
            : clusters;
    }

    public static bool IsBackup(DiskImage image)
    {
        var isBackup = false;
        DiskWalk.Guard(image, new AuditNotes(), "", () =>
            isBackup = !Backups.HasNodeData(image.Files) && Backups.AreAmong(image.Files));
        return isBackup;
    }
}
