using System.ComponentModel;
using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Elastickv.Jepsen.Harness.Clusters;

/// <summary>
/// Opens files that another process has locked. .NET would request a shared lock, which fails while a running or paused
/// node holds an exclusive one.
/// </summary>
internal static partial class UnlockedFile
{
    private const int ReadOnlyCloseOnExec = 0x80000;
    private const int NoSuchFile = 2;

    public static FileStream OpenRead(string path)
    {
        var handle = Open(path, ReadOnlyCloseOnExec);
        if (handle >= 0)
            return new FileStream(new SafeFileHandle(handle, ownsHandle: true), FileAccess.Read, bufferSize: 0);
        var error = Marshal.GetLastPInvokeError();
        throw error == NoSuchFile
            ? new FileNotFoundException($"{path} does not exist", path)
            : new IOException($"cannot open {path}: {new Win32Exception(error).Message}");
    }

    [LibraryImport("libc", EntryPoint = "open", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int Open(string path, int flags);
}
