using System.Globalization;
using Elastickv.Jepsen.Checker.Evidence.Events;

namespace Elastickv.Jepsen.Harness.Clusters.Processes;

internal static class ProcessUse
{
    private const double TicksPerSecond = 100;

    /// <summary>Fields of <c>/proc/PID/stat</c>, counted from 1.</summary>
    private const int StateField = 3, UserField = 14, SystemField = 15, ThreadsField = 20, ResidentField = 24;

    /// <exception cref="IOException">The process is gone.</exception>
    public static ResourceUse Read(int pid)
    {
        // A process with one thread may be a script or an init that has started the node.
        var stat = ReadStat(pid);
        List<int> family = stat[ThreadsField - StateField] == "1" ? [.. ProcessIdentity.Family(pid)] : [pid];
        var stats = family.ConvertAll(member => member == pid ? stat : ReadStat(member));
        return new ResourceUse
        {
            CpuSeconds = (Sum(UserField) + Sum(SystemField)) / TicksPerSecond,
            ResidentBytes = Sum(ResidentField) * Environment.SystemPageSize,
            Threads = Sum(ThreadsField),
            Descriptors = CountDescriptors(family),
        };

        long Sum(int field) => stats.Sum(one => long.Parse(one[field - StateField], CultureInfo.InvariantCulture));
    }

    private static string[] ReadStat(int pid)
    {
        var stat = File.ReadAllText($"/proc/{pid}/stat");
        return stat[(stat.LastIndexOf(')') + 2)..].Split(' ');
    }

    /// <summary>
    /// Counts open descriptors through <c>fdinfo</c>. Listing <c>fd</c> would follow its links and keep a disk busy
    /// that a fault may unmount.
    /// </summary>
    private static long? CountDescriptors(List<int> family)
    {
        try
        {
            return family.Sum(pid => Directory.EnumerateFileSystemEntries($"/proc/{pid}/fdinfo").Count());
        }
        catch (UnauthorizedAccessException)
        {
            return null;
        }
    }
}
