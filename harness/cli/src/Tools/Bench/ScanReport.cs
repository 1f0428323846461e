using System.Globalization;

namespace Elastickv.Jepsen.Cli.Tools.Bench;

/// <summary>Formats the scan benchmark's table, with actual and target ratios to <c>grep</c> and <c>cat</c>.</summary>
internal sealed class ScanReport(ScanBenchOptions options, ScanTime cat, ScanTime grep)
{
    private const double TargetRatioToCat = 0.5;

    public string Head() =>
        Text($"{options.Megabytes} MB in the page cache, {Environment.ProcessorCount} processors, ")
        + Text($"best of {options.Rounds} rounds; ")
        + "'idle GB/s' is the rate that the CPU time would allow on an idle machine\n"
        + "                                  seconds     GB/s        CPU s    idle GB/s   ratios (target)\n"
        + Row("cat FILE > /dev/null", cat, 1) + "\n" + Row("grep -aF for one string", grep, 1) + "\n";

    /// <param name="share">The factor applied to the speed targets.</param>
    /// <param name="memory">Bytes used, excluding the value list.</param>
    public string Line(string name, ScanTime scan, double share, long memory)
    {
        var (ofGrep, ofCat) = (grep.Elapsed / scan.Elapsed, cat.Elapsed / scan.Elapsed);
        return Row(name, scan, Environment.ProcessorCount)
            + Text($"   {ofGrep:0.00} x grep ({share:0.00}), {ofCat:0.00} x cat ({share * TargetRatioToCat:0.000}); ")
            + Text($"{memory / 1e6:0} MB besides the value list (200)\n");
    }

    /// <summary>Formats a row that has no performance target.</summary>
    public string Line(string name, ScanTime scan) =>
        Row(name, scan, Environment.ProcessorCount)
            + Text(
                $"   {grep.Elapsed / scan.Elapsed:0.00} x grep, {cat.Elapsed / scan.Elapsed:0.00} x cat; no target\n");

    /// <summary>Formats a row whose target is at most twice the scan time of log text.</summary>
    public string Line(string name, ScanTime scan, ScanTime log) =>
        Row(name, scan, Environment.ProcessorCount)
            + Text($"   {scan.Elapsed / log.Elapsed:0.00} x the time for log text (at most 2)\n");

    private string Row(string name, ScanTime time, int processors) => Text(
        $"  {name,-31} {time.Elapsed.TotalSeconds,7:0.000} {PerSecond(time.Elapsed),8:0.00} {time.Processor.TotalSeconds,12:0.000} {PerSecond(time.Processor / processors),12:0.00}");

    private double PerSecond(TimeSpan time) => ((long)options.Megabytes << 20) / 1e9 / Math.Max(time.TotalSeconds, 1e-9);

    private static string Text(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);
}
