using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Elastickv.Jepsen.Checker.Formats.Images;

/// <summary>Finds the data ranges of a sparse or preallocated file, so that its holes need not be read.</summary>
internal static partial class DataExtents
{
    private const int SeekData = 3;
    private const int SeekHole = 4;

    /// <summary>
    /// Returns the ranges [start, end) that may hold non-zero bytes, or the whole range if holes cannot be detected.
    /// </summary>
    public static IEnumerable<(long Start, long End)> Of(Stream stream, long length, long from = 0)
    {
        if (stream is PaddedStream { Stored: var stored })
            return from < stored ? [(from, Math.Min(stored, length))] : [];
        if (stream is not FileStream { SafeFileHandle: { IsInvalid: false } handle } || !OperatingSystem.IsLinux())
            return [(from, length)];
        return Walk(handle, from, length);
    }

    /// <summary>Returns a file's size in bytes without its holes.</summary>
    /// <exception cref="IOException">The file cannot be opened.</exception>
    internal static long LengthOf(DiskFile file)
    {
        using var stream = file.Open();
        return Of(stream, file.Length).Sum(extent => extent.End - extent.Start);
    }

    private static IEnumerable<(long Start, long End)> Walk(SafeFileHandle handle, long from, long length)
    {
        for (var position = from; position < length;)
        {
            var start = Seek(handle, position, SeekData);
            if (start < 0)
            {
                // ENXIO: only a hole is left. Anything else: the file system cannot tell, so everything is data.
                if (Marshal.GetLastPInvokeError() != NoSuchDataOrHole)
                    yield return (position, length);
                yield break;
            }

            var end = Seek(handle, start, SeekHole);
            if (end <= start)
                end = length;
            yield return (start, Math.Min(end, length));
            position = end;
        }
    }

    private const int NoSuchDataOrHole = 6;

    [LibraryImport("libc", EntryPoint = "lseek", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.System32 | DllImportSearchPath.SafeDirectories)]
    private static partial long Seek(SafeFileHandle handle, long offset, int whence);
}
