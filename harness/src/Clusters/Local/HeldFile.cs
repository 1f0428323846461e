using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Elastickv.Jepsen.Harness.Clusters.Local;

/// <summary>A file whose readers wait until it is disposed. It holds a write lease, which needs no root.</summary>
internal sealed partial class HeldFile : IDisposable
{
    private const int SetSignal = 10, SetLease = 1024, GetLease = 1025, WriteLease = 1;

    /// <summary>
    /// The kernel signals the holder when a reader waits. Unlike SIGIO, SIGURG is ignored by default.
    /// </summary>
    private const int UrgentSignal = 23;

    private readonly SafeFileHandle _file;

    private HeldFile(SafeFileHandle file) => _file = file;

    /// <summary>Whether a process waits to open the file.</summary>
    public bool IsWanted => Control(_file, GetLease, 0) != WriteLease;

    /// <summary>Replaces a file atomically. Those who already wait for the old one will read the old content.</summary>
    /// <exception cref="NotSupportedException">The file system has no leases.</exception>
    public static HeldFile Install(string path, ReadOnlySpan<byte> content)
    {
        var next = $"{path}.next";
        var file = File.OpenHandle(next, FileMode.Create, FileAccess.Write, FileShare.ReadWrite | FileShare.Delete);
        RandomAccess.Write(file, content, 0);
        File.SetUnixFileMode(file, UnixFileMode.UserRead | UnixFileMode.UserWrite);
        if (Control(file, SetSignal, UrgentSignal) != 0 || Control(file, SetLease, WriteLease) != 0)
        {
            file.Dispose();
            File.Delete(next);
            throw new NotSupportedException("file leases");
        }

        File.Move(next, path, overwrite: true);
        return new(file);
    }

    /// <summary>Lets the readers go on.</summary>
    public void Dispose()
    {
        // A child that is being started shares the descriptor for a moment, so closing it is not enough.
        const int NoLease = 2;
        if (!_file.IsClosed)
            _ = Control(_file, SetLease, NoLease);
        _file.Dispose();
    }

    [LibraryImport("libc", EntryPoint = "fcntl")]
    private static partial int Control(SafeFileHandle file, int command, int argument);
}
