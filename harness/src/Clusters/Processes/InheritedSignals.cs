using System.Runtime.InteropServices;

namespace Elastickv.Jepsen.Harness.Clusters.Processes;

/// <summary>Undoes what a parent process may have done to signals that the suite depends on.</summary>
internal static partial class InheritedSignals
{
    /// <summary>
    /// Lets this process see the exits of its children, and unblocks all signals for this thread and those that it
    /// starts. The runtime handles no signal that it finds ignored, so call this before the console is used.
    /// </summary>
    public static void Reset()
    {
        const int ChildExited = 17, DefaultAction = 0, SetMask = 2, MaskBytes = 128;
        _ = SetAction(ChildExited, DefaultAction);
        _ = ChangeMask(SetMask, new byte[MaskBytes], 0);
    }

    [LibraryImport("libc", EntryPoint = "signal")]
    private static partial nint SetAction(int signal, nint action);

    [LibraryImport("libc", EntryPoint = "sigprocmask")]
    private static partial int ChangeMask(int how, ReadOnlySpan<byte> mask, nint previous);
}
