using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Harness.Clusters.Volumes;

/// <summary>
/// Makes writes to a part of a volume fail. ext4 refuses to change an immutable file even through a descriptor that is
/// open already, and to create, rename or remove anything in an immutable folder.
/// </summary>
internal static class ImmutableFiles
{
    /// <summary>
    /// Sets or clears the immutable attribute on part of a volume. Returns whether the part exists and writes to it now
    /// fail.
    /// </summary>
    public static async Task<bool> SetAsync(string mount, Place part, bool isImmutable)
    {
        var folders = FindFolders(mount, part);
        foreach (var folder in folders)
        {
            // The folder comes first, so that no file appears or vanishes while the others are changed.
            await SystemTool.RunAsync("chattr", isImmutable ? "+i" : "-i", folder);
            await SystemTool.RunAsync("chattr", "-R", isImmutable ? "+i" : "-i", folder);
        }

        return isImmutable && folders.Count > 0 && folders.TrueForAll(RefusesWrites);
    }

    private static List<string> FindFolders(string mount, Place part)
    {
        string[] names = part switch
        {
            Place.RaftLog => [DataPaths.Wal],
            Place.Store => [DataPaths.Store],
            Place.Snapshots => [DataPaths.Snapshots, DataPaths.Tokens],
            _ => ["encryption"],
        };
        var search = new EnumerationOptions { RecurseSubdirectories = true };
        return [.. Directory.EnumerateDirectories(mount, "*", search).Where(folder => names.Contains(Path.GetFileName(folder), StringComparer.Ordinal))];
    }

    private static bool RefusesWrites(string folder)
    {
        try
        {
            File.Create(Path.Combine(folder, ".probe"), bufferSize: 1, FileOptions.DeleteOnClose).Dispose();
            return false;
        }
        catch (UnauthorizedAccessException)
        {
            return true;
        }
    }
}
