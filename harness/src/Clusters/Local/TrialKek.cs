using Elastickv.Jepsen.Harness.Clusters.Keys;
using Elastickv.Jepsen.Harness.Clusters.Volumes;

namespace Elastickv.Jepsen.Harness.Clusters.Local;

/// <summary>Creates and removes the invalid KEK file, folder or FIFO for a start that the node must refuse.</summary>
internal static class TrialKek
{
    /// <summary>Creates the substitute KEK entry that the change specifies, if any.</summary>
    public static async Task PlaceAsync(string path, StartChange change, CancellationToken cancellationToken)
    {
        if (change.KekPlace == KekPlace.Folder)
            Directory.CreateDirectory(path);
        else if (change.KekPlace == KekPlace.Pipe)
            await SystemTool.RunAsync("mkfifo", "--mode=600", path);
        if (change.Kek is not { } bytes)
            return;
        await File.WriteAllBytesAsync(path, bytes, cancellationToken);
        File.SetUnixFileMode(path, change.KekMode);
    }

    public static void Remove(string path)
    {
        if (Directory.Exists(path))
            Directory.Delete(path);
        else
            File.Delete(path);
    }
}
