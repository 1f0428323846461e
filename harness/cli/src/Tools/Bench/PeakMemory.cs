using System.Globalization;

namespace Elastickv.Jepsen.Cli.Tools.Bench;

/// <summary>Measures how far this process's resident memory grows after construction, using <c>/proc</c>.</summary>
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

    public long GrowthBytes => Read("VmHWM:") - _before;

    /// <summary>Returns a process's peak resident memory in bytes, or 0 if it has exited.</summary>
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
