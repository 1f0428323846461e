using System.ComponentModel;
using System.Runtime.InteropServices;

namespace Elastickv.Jepsen.Harness.Clusters.Processes;

/// <summary>Wrappers for kill(2) and prlimit(2).</summary>
internal static partial class Signals
{
    private const int NoSuchProcess = 3;

    /// <summary>Sends a signal. Returns false if the process no longer exists.</summary>
    public static bool Send(int pid, Signal signal)
    {
        // 0 and negative ids mean whole groups.
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(pid, 1);
        if (Kill(pid, (int)signal) == 0)
            return true;
        var error = Marshal.GetLastPInvokeError();
        return error == NoSuchProcess ? false : throw new Win32Exception(error);
    }

    /// <summary>Kills the process group that a child leads. False if there is none.</summary>
    public static bool KillGroup(int leader)
    {
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(leader, 1);
        return Kill(-leader, (int)Signal.Kill) == 0;
    }

    /// <summary>Keeps a process from writing a core file. False if that could not be done.</summary>
    public static bool ForbidCoreFile(int pid)
    {
        const int CoreSize = 4;
        return SetLimit(pid, CoreSize, [0, 0], 0) == 0;
    }

    [LibraryImport("libc", EntryPoint = "prlimit")]
    private static partial int SetLimit(int pid, int resource, ReadOnlySpan<ulong> limits, nint previous);

    [LibraryImport("libc", EntryPoint = "kill", SetLastError = true)]
    private static partial int Kill(int pid, int signal);
}
