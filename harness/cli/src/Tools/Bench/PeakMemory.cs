using System.Globalization;

namespace Elastickv.Jepsen.Cli.Tools.Bench;

/// <summary>How much memory of this process becomes resident on top of what is when this is made, by the kernel's own account.</summary>
internal sealed class PeakMemory
{
    private const string ResetPeak = "5";
    private readonly long _before;

    public PeakMemory()
    {
        GC.Collect(GC.MaxGeneration, GCCollectionMode.Aggressive, blocking: true, compacting: true);
        File.WriteAllText("/proc/self/clear_refs", ResetPeak);
        _before = Read("VmRSS:");
    }

    /// <summary>In bytes.</summary>
    public long Beyond => Read("VmHWM:") - _before;

    /// <summary>The most that was ever resident of another process, in bytes; 0 once it has ended.</summary>
    public static long Of(int process)
    {
        try
        {
            return Read("VmHWM:", process.ToString(CultureInfo.InvariantCulture));
        }
        catch (IOException)
        {
            return 0;
        }
    }

    private static long Read(string name, string process = "self")
    {
        var line = File.ReadLines($"/proc/{process}/status").FirstOrDefault(line => line.StartsWith(name, StringComparison.Ordinal));
        return line is null ? 0 : 1024 * long.Parse(line.Split(' ', StringSplitOptions.RemoveEmptyEntries)[^2].Split('\t')[^1], CultureInfo.InvariantCulture);
    }
}
