using System.Diagnostics;
using Elastickv.Jepsen.Checker.Disks.Canaries;
using Elastickv.Jepsen.Checker.Evidence;

namespace Elastickv.Jepsen.Checker.Benchmarks;

/// <summary>The timings and totals of one benchmark run of the canary scan.</summary>
/// <param name="Scan">Time to search the disks.</param>
/// <param name="ScanProcessor">The scan's CPU time, which is less sensitive to other load.</param>
/// <param name="Bytes">How many bytes were searched.</param>
/// <param name="Found">How many leaks were found.</param>
internal sealed record ScanMeasurement(TimeSpan Scan, TimeSpan ScanProcessor, long Bytes, long Found)
{
    /// <summary>Runs and times one canary scan of a run's disks.</summary>
    public static ScanMeasurement Of(RunRecord run, CancellationToken cancellationToken)
    {
        var scan = new CanaryScan(run);

        // The index's garbage is no part of the scan's time.
        GC.Collect();
        var processor = Environment.CpuUsage.TotalTime;
        var started = Stopwatch.GetTimestamp();
        scan.Run(run.Disks, cancellationToken);
        var elapsed = Stopwatch.GetElapsedTime(started);
        processor = Environment.CpuUsage.TotalTime - processor;
        return new ScanMeasurement(
            elapsed, processor, scan.Tally.Bytes, scan.Tally.Leaks.Sum(file => (long)file.Count));
    }
}
