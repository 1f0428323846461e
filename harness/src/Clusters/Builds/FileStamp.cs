using System.Runtime.InteropServices;

namespace Elastickv.Jepsen.Harness.Clusters.Builds;

/// <summary>
/// Changes whenever a path leads to another file, or the file is written. Unlike the time of modification, the time of
/// change cannot be set back. A missing file has the default value.
/// </summary>
internal readonly partial record struct FileStamp(long Inode, long Size, long ChangeSeconds, long ChangeNanoseconds)
{
    public static FileStamp Read(string path)
    {
        // The indexes are those of the 64-bit words of struct statx.
        const int WorkingFolder = -100, BasicFields = 0x7ff, Words = 32;
        Span<long> status = stackalloc long[Words];
        return StatX(WorkingFolder, path, 0, BasicFields, status) == 0
            ? new(status[4], status[5], status[12], status[13])
            : default;
    }

    [LibraryImport("libc", EntryPoint = "statx", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int StatX(int folder, string path, int flags, int fields, Span<long> status);
}
