namespace Elastickv.Jepsen.Checker.Formats.Images;

/// <summary>
/// Finds files that a live process has deleted but still holds open, whose data is therefore still on disk.
/// </summary>
internal static class DeletedFiles
{
    private const string Mark = " (deleted)";

    /// <summary>
    /// Returns the <c>/proc</c> descriptor path and former name of each deleted file that a process holds open.
    /// </summary>
    public static IEnumerable<(string Handle, string Name)> Of(int pid)
    {
        foreach (var handle in Handles($"/proc/{pid}/fd"))
        {
            var name = Target(handle);
            if (name is not null && name.EndsWith(Mark, StringComparison.Ordinal) && IsOnDisk(name))
                yield return (handle, name[..^Mark.Length]);
        }
    }

    private static string[] Handles(string folder)
    {
        try
        {
            return Directory.GetFileSystemEntries(folder);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // The process ended meanwhile, and with it these files.
            return [];
        }
    }

    private static string? Target(string handle)
    {
        try
        {
            return new FileInfo(handle).LinkTarget;
        }
        catch (IOException)
        {
            return null;
        }
    }

    /// <summary>
    /// Checks whether a descriptor's target is a disk file rather than a socket, pipe, device or memory file.
    /// </summary>
    private static bool IsOnDisk(string name) =>
        name.StartsWith('/') && !name.StartsWith("/memfd:", StringComparison.Ordinal) && !name.StartsWith("/dev/", StringComparison.Ordinal);
}
