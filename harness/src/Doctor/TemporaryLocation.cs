using Elastickv.Jepsen.Harness.Clusters.Processes;

namespace Elastickv.Jepsen.Harness.Doctor;

/// <summary>Chooses the folder for temporary files, which include the nodes' disks in comparisons.</summary>
internal static class TemporaryLocation
{
    private const long EnoughBytes = 1L << 30;

    /// <summary>The user's choice, the usual folders, and last the working directory.</summary>
    public static string[] Candidates =>
        [Path.GetTempPath(), "/tmp", "/var/tmp", TemporaryFolder.InMemory, Environment.CurrentDirectory];

    /// <summary>Returns the first usable folder with enough space, or else the largest, or else null.</summary>
    public static string? Choose(IEnumerable<string> candidates, bool runsPrograms) => candidates
        .Where(folder => Directory.Exists(folder) && (!runsPrograms || FolderSpace.AllowsPrograms(folder)))
        .OrderByDescending(folder => Math.Min(FolderSpace.ReadFreeBytes(folder), EnoughBytes))
        .FirstOrDefault(FolderSpace.IsWritable);
}
