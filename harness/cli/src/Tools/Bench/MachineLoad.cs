using System.Globalization;

namespace Elastickv.Jepsen.Cli.Tools.Bench;

internal static class MachineLoad
{
    /// <summary>Describes the current load, for example <c>2 processors, load 0.05 in the last minute</c>.</summary>
    public static string Now() =>
        string.Create(CultureInfo.InvariantCulture, $"{Environment.ProcessorCount} processors, load {File.ReadAllText("/proc/loadavg").Split(' ')[0]} in the last minute");
}
