using System.Runtime.InteropServices;

namespace Elastickv.Jepsen.Harness.Doctor;

/// <summary>The resource limits and the umask of this process, which the nodes inherit.</summary>
internal static partial class ProcessLimits
{
    public const int CpuTime = 0, FileSize = 1, Data = 2, Processes = 6, OpenFiles = 7, AddressSpace = 9;

    /// <summary>Returns a soft limit, or the largest number if there is none.</summary>
    public static long Read(int resource)
    {
        Span<long> limits = stackalloc long[2];
        return GetLimit(resource, limits) == 0 && limits[0] >= 0 ? limits[0] : long.MaxValue;
    }

    /// <summary>Raises the soft limits to the hard ones, and lets the umask deny nothing to a file's owner.</summary>
    public static void Relax()
    {
        const int GroupAndOthers = 0b000_111_111;
        Span<long> limits = stackalloc long[2];
        foreach (var resource in (int[])[CpuTime, FileSize, Data, Processes, OpenFiles, AddressSpace])
        {
            if (GetLimit(resource, limits) == 0)
                _ = SetLimit(resource, [limits[1], limits[1]]);
        }

        _ = SetUmask(SetUmask(GroupAndOthers) & GroupAndOthers);
    }

    /// <summary>
    /// Returns the most files that this process can still open. A new descriptor is the lowest unused one, so all below
    /// it are in use.
    /// </summary>
    public static long CountFreeDescriptors()
    {
        const int CloseOnExec = 0x80000;
        var lowest = CreateEvent(0, CloseOnExec);
        if (lowest < 0)
            return 0;
        _ = Close(lowest);
        return Read(OpenFiles) - lowest;
    }

    [LibraryImport("libc", EntryPoint = "getuid")]
    public static partial uint GetUserId();

    /// <summary>Ends the process without the runtime's shutdown, which needs threads and memory.</summary>
    [LibraryImport("libc", EntryPoint = "_exit")]
    public static partial void ExitAtOnce(int code);

    [LibraryImport("libc", EntryPoint = "getrlimit")]
    private static partial int GetLimit(int resource, Span<long> limits);

    [LibraryImport("libc", EntryPoint = "setrlimit")]
    private static partial int SetLimit(int resource, ReadOnlySpan<long> limits);

    [LibraryImport("libc", EntryPoint = "umask")]
    private static partial int SetUmask(int mask);

    [LibraryImport("libc", EntryPoint = "eventfd")]
    private static partial int CreateEvent(uint count, int flags);

    [LibraryImport("libc", EntryPoint = "close")]
    private static partial int Close(int descriptor);
}
