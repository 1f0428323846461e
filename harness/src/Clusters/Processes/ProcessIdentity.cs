using System.Globalization;

namespace Elastickv.Jepsen.Harness.Clusters.Processes;

/// <summary>A PID and start time, which together identify a process within one boot despite PID reuse.</summary>
/// <param name="StartTime">When it started, in clock ticks since boot: field 22 of <c>/proc/PID/stat</c>.</param>
internal sealed record ProcessIdentity(int Pid, ulong StartTime)
{
    private const int StateField = 3;
    private const int StartTimeField = 22;

    public static ProcessIdentity Own { get; } = Of(Environment.ProcessId)
        ?? throw new InvalidOperationException("this process is not listed in /proc");

    /// <summary>Whether the process exists and is not a zombie.</summary>
    public bool IsAlive => Of(Pid) == this;

    /// <summary>Waits up to a second for a process to stop after SIGSTOP, or to exit.</summary>
    public static void WaitUntilStopped(int pid) => SpinWait.SpinUntil(() => StateOf(pid) is 'T' or 't' or null, TimeSpan.FromSeconds(1));

    /// <summary>Returns the PIDs of a process and all its descendants; empty if it has exited.</summary>
    /// <exception cref="IOException">A process exited during the enumeration.</exception>
    public static IEnumerable<int> Family(int pid) => Directory.Exists($"/proc/{pid}/task")
        ? Directory.GetDirectories($"/proc/{pid}/task")
            .SelectMany(thread => File.ReadAllText($"{thread}/children").Split(' ', StringSplitOptions.RemoveEmptyEntries))
            .SelectMany(child => Family(int.Parse(child, CultureInfo.InvariantCulture)))
            .Prepend(pid)
        : [];

    /// <summary>Returns the identity of the live process with this PID, or null if there is none.</summary>
    public static ProcessIdentity? Of(int pid)
    {
        try
        {
            return OfStat(pid, File.ReadAllText($"/proc/{pid}/stat"));
        }
        catch (IOException)
        {
            return null;
        }
    }

    /// <summary>Parses a PID and start time. Returns null if either is invalid.</summary>
    public static ProcessIdentity? Parse(string pid, string startTime) =>
        int.TryParse(pid, NumberStyles.None, CultureInfo.InvariantCulture, out var id)
        && ulong.TryParse(startTime, NumberStyles.None, CultureInfo.InvariantCulture, out var start)
        && id > 0
            ? new ProcessIdentity(id, start)
            : null;

    private static char? StateOf(int pid)
    {
        try
        {
            var stat = File.ReadAllText($"/proc/{pid}/stat");
            return stat[stat.LastIndexOf(')') + 2];
        }
        catch (IOException)
        {
            return null;
        }
    }

    private static ProcessIdentity? OfStat(int pid, string stat)
    {
        // The second field is the name in parentheses and may hold anything, so fields are counted from its end.
        var fields = stat[(stat.LastIndexOf(')') + 2)..].Split(' ');
        var isGone = fields[0] is "Z" or "X";
        return isGone ? null : new ProcessIdentity(pid, ulong.Parse(fields[StartTimeField - StateField], CultureInfo.InvariantCulture));
    }
}
