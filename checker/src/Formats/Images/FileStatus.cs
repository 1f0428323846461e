using System.Runtime.InteropServices;

namespace Elastickv.Jepsen.Checker.Formats.Images;

/// <summary>
/// Detects regular files with statx(2). Only those are opened, since a pipe can block and a device may never end.
/// </summary>
internal static partial class FileStatus
{
    private const int CurrentFolder = -100;
    private const uint WantType = 1;
    private const int TypeMask = 0xF000;
    private const int Regular = 0x8000;

    /// <summary>Checks whether a path is a regular file. Returns true if that cannot be determined.</summary>
    public static bool IsRegular(string path) =>
        !OperatingSystem.IsLinux() || Status(CurrentFolder, path, 0, WantType, out var status) != 0 || (status.Mode & TypeMask) == Regular;

    [LibraryImport("libc", EntryPoint = "statx", StringMarshalling = StringMarshalling.Utf8)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.System32 | DllImportSearchPath.SafeDirectories)]
    private static partial int Status(int folder, string path, int flags, uint mask, out StatusBuffer buffer);

    [StructLayout(LayoutKind.Explicit, Size = 256)]
    private struct StatusBuffer
    {
        [FieldOffset(28)]
        public ushort Mode;
    }
}
