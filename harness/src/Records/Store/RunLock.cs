using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Elastickv.Jepsen.Harness.Records.Store;

/// <summary>
/// Marks a run as in use, with flock(2) on its folder. That needs no file and ends with the process. Where the folder
/// cannot be locked at all, the lock is granted and protects nothing.
/// </summary>
internal sealed partial class RunLock : IDisposable
{
    private const int ReadOnlyCloseOnExec = 0x80000;
    private const int Shared = 1;
    private const int Exclusive = 2;
    private const int NoWait = 4;
    private const int Unlock = 8;
    private const int WouldBlock = 11;

    private readonly SafeFileHandle? _folder;

    private RunLock(SafeFileHandle? folder) => _folder = folder;

    /// <summary>Takes a shared lock that prevents the run from being compacted or removed.</summary>
    /// <exception cref="StoreException">The run is being compacted or removed.</exception>
    public static RunLock Share(RunFolder run) => Try(run, Shared)
        ?? throw new StoreException($"{run.Root} is being compacted or removed by another process: try again in a moment.");

    /// <summary>
    /// Takes an exclusive lock for moving or deleting the run's files. Returns null if the run is in use.
    /// </summary>
    public static RunLock? TryExclusive(RunFolder run) => Try(run, Exclusive);

    public void Dispose()
    {
        // A child that is forked and not yet executed holds a copy of the descriptor, so closing alone may not unlock.
        if (_folder is { IsClosed: false })
            _ = Flock(_folder, Unlock);
        _folder?.Dispose();
    }

    private static RunLock? Try(RunFolder run, int kind)
    {
        var descriptor = OperatingSystem.IsLinux() ? Open(run.Root, ReadOnlyCloseOnExec) : -1;
        if (descriptor < 0)
            return new RunLock(null);
        var folder = new SafeFileHandle(descriptor, ownsHandle: true);
        if (Flock(folder, kind | NoWait) == 0 || Marshal.GetLastPInvokeError() != WouldBlock)
            return new RunLock(folder);
        folder.Dispose();
        return null;
    }

    [LibraryImport("libc", EntryPoint = "open", StringMarshalling = StringMarshalling.Utf8)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int Open(string path, int flags);

    [LibraryImport("libc", EntryPoint = "flock", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int Flock(SafeFileHandle file, int operation);
}
