namespace Elastickv.Jepsen.Harness.Records.Store;

/// <summary>Writes files that belong to the user's repository, and not to the suite.</summary>
internal static class UserFile
{
    /// <summary>Returns the full path behind a link, even if nothing is there yet.</summary>
    public static string Resolve(string path) => new FileInfo(path) is { LinkTarget: not null } link
        ? link.ResolveLinkTarget(returnFinalTarget: true)!.FullName
        : Path.GetFullPath(path);

    /// <summary>
    /// Replaces or creates a file. Links to it and its mode stay, and a full disk or a kill leaves the old content.
    /// </summary>
    /// <remarks>The draft has one name in each folder, so the caller must keep other writers away.</remarks>
    public static void Write(string path, ReadOnlySpan<byte> content)
    {
        var target = Resolve(path);
        var (draft, exists) = (NameDraft(Path.GetDirectoryName(target)!), File.Exists(target));

        // A rename would also replace a file that is read-only.
        if (exists)
            File.OpenHandle(target, FileMode.Open, FileAccess.Write, FileShare.ReadWrite).Dispose();
        try
        {
            File.Delete(draft);
            using (var stream = new FileStream(draft, FileMode.CreateNew, FileAccess.Write))
            {
                if (exists && !OperatingSystem.IsWindows())
                    File.SetUnixFileMode(stream.SafeFileHandle, File.GetUnixFileMode(target));
                stream.Write(content);
                stream.Flush(flushToDisk: true);
            }

            File.Move(draft, target, overwrite: true);
        }
        finally
        {
            RemoveDraft(Path.GetDirectoryName(target)!);
        }
    }

    /// <summary>Removes what a killed writer has left in a folder.</summary>
    public static void RemoveDraft(string folder)
    {
        if (File.Exists(NameDraft(folder)))
            File.Delete(NameDraft(folder));
    }

    private static string NameDraft(string folder) => Path.Combine(folder, ".elastickv-jepsen-draft");
}
