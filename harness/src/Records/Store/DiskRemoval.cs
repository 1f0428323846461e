namespace Elastickv.Jepsen.Harness.Records.Store;

/// <summary>
/// Deletes a run's captures and node folders, which take most of its space. Keeps the plan, history, verdict and
/// report.
/// </summary>
internal static class DiskRemoval
{
    public static void Remove(RunFolder folder)
    {
        foreach (var disks in (string[])[folder.Captures, folder.Nodes])
        {
            if (Directory.Exists(disks))
                Directory.Delete(disks, recursive: true);
        }
    }
}
