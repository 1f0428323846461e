namespace Elastickv.Jepsen.Harness.Clusters;

/// <summary>
/// Creates and removes disk capture folders, so that a partial capture is never mistaken for a complete one.
/// </summary>
internal static class CaptureFolder
{
    /// <summary>Creates and fills the folder, and deletes it if filling fails.</summary>
    public static async Task FillAsync(string folder, Func<Task> fill)
    {
        Directory.CreateDirectory(folder);
        try
        {
            await fill();
        }
        catch
        {
            Directory.Delete(folder, recursive: true);
            throw;
        }
    }

    /// <summary>Deletes one node's capture, and the parent folder if it becomes empty.</summary>
    public static void Remove(string folder)
    {
        Directory.Delete(folder, recursive: true);
        var label = Path.GetDirectoryName(folder)!;
        if (!Directory.EnumerateFileSystemEntries(label).Any())
            Directory.Delete(label);
    }
}
