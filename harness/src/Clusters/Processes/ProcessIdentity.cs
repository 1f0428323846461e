using System.Globalization;

namespace Elastickv.Jepsen.Harness.Clusters.Processes;

/// <summary>
/// A process for as long as the machine is up: ids are used again, the pair of id and start time is not.
/// </summary>
/// <param name="Pid">Its id.</param>
/// <param name="StartTime">When it started, in clock ticks since boot: field 22 of <c>/proc/PID/stat</c>.</param>
public sealed record ProcessIdentity(int Pid, ulong StartTime)
{
    private const int StateField = 3;
    private const int StartTimeField = 22;

    public static ProcessIdentity Own { get; } = Of(Environment.ProcessId)
        ?? throw new InvalidOperationException("this process is not listed in /proc");

    /// <summary>Whether it still runs. A zombie does not.</summary>
    public bool IsAlive => Of(Pid) == this;

    /// <summary>Waits until a process that was sent SIGSTOP stands still, or is gone: a second at most.</summary>
    public static void WaitUntilStopped(int pid) => SpinWait.SpinUntil(() => StateOf(pid) is 'T' or 't' or null, TimeSpan.FromSeconds(1));

    /// <summary>A process and all that it has started, and those in turn; nothing if it is gone.</summary>
    /// <exception cref="IOException">One ends meanwhile.</exception>
    public static IEnumerable<int> Family(int pid) => Directory.Exists($"/proc/{pid}/task")
        ? Directory.GetDirectories($"/proc/{pid}/task")
            .SelectMany(thread => File.ReadAllText($"{thread}/children").Split(' ', StringSplitOptions.RemoveEmptyEntries))
            .SelectMany(child => Family(int.Parse(child, CultureInfo.InvariantCulture)))
            .Prepend(pid)
        : [];

    /// <summary>Null if no process has this id now.</summary>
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

    /// <summary>Reads one that was written down. Null if it is none.</summary>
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
