using Elastickv.Node.Files;

namespace Elastickv.Node.Encryption.Sidecars;

/// <summary>
/// Checks at startup that the sidecar's directory supports create, rename and directory fsync (spec §4.3). Removes its
/// probe file.
/// </summary>
public static class FilesystemProbe
{
    private const string Content = "encryption-probe\n";

    /// <exception cref="EncryptionException"><see cref="EncryptionError.UnsupportedFilesystem"/>.</exception>
    public static void Run(string sidecarPath, IFileOperations? files = null)
    {
        files ??= FileOperations.Instance;
        var directory = Path.GetDirectoryName(Path.GetFullPath(sidecarPath))!;
        // The name is part of a refusal, which must read the same each time.
        var probe = Path.Combine(directory, $".encryption-probe-{Path.GetFileName(sidecarPath)}.tmp");
        var renamed = Path.ChangeExtension(probe, ".final");
        try
        {
            Exercise(files, directory, probe, renamed);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw new EncryptionException(EncryptionError.UnsupportedFilesystem, directory, error);
        }
        finally
        {
            Remove(files, probe);
            Remove(files, renamed);
        }
    }

    private static void Exercise(IFileOperations files, string directory, string probe, string renamed)
    {
        Remove(files, probe);
        using (var file = files.CreateExclusive(probe))
        {
            files.Write(file, System.Text.Encoding.ASCII.GetBytes(Content), 0);
            files.Sync(file);
        }

        files.Rename(probe, renamed);
        files.SyncDirectory(directory);
    }

    private static void Remove(IFileOperations files, string path)
    {
        try
        {
            files.Delete(path);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // A leftover probe file is harmless, and must not mask the result.
        }
    }
}
