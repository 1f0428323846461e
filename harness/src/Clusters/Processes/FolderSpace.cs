using System.Runtime.InteropServices;

namespace Elastickv.Jepsen.Harness.Clusters.Processes;

/// <summary>The space and rights of a folder. One that does not exist yet has those of its nearest parent.</summary>
internal static partial class FolderSpace
{
    // The 64-bit words of struct statvfs.
    private const int BlockSize = 1, Blocks = 2, FreeBlocks = 4, Inodes = 5, FreeInodes = 7, Flags = 9, Words = 16;
    private const long NoExec = 8;

    /// <summary>Returns 0 without a free inode, and the largest number if the file system states no size.</summary>
    public static long ReadFreeBytes(string folder)
    {
        var status = ReadStatus(folder);
        if (status[Inodes] > 0 && status[FreeInodes] == 0)
            return 0;
        return status[Blocks] == 0 ? long.MaxValue : status[FreeBlocks] * status[BlockSize];
    }

    public static bool AllowsPrograms(string folder) =>
        !OperatingSystem.IsLinux() || (ReadStatus(folder)[Flags] & NoExec) == 0;

    public static bool IsWritable(string folder)
    {
        try
        {
            Directory.CreateDirectory(Path.Combine(FindExisting(folder), $".{Path.GetRandomFileName()}")).Delete();
            return true;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }

    public static string FindExisting(string folder)
    {
        folder = Path.GetFullPath(folder);
        while (!Path.Exists(folder) && Path.GetDirectoryName(folder) is { } parent)
            folder = parent;
        return folder;
    }

    private static long[] ReadStatus(string folder)
    {
        var status = new long[Words];
        _ = StatVfs(FindExisting(folder), status);
        return status;
    }

    [LibraryImport("libc", EntryPoint = "statvfs", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int StatVfs(string path, Span<long> status);
}
