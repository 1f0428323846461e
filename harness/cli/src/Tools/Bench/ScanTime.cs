namespace Elastickv.Jepsen.Cli.Tools.Bench;

/// <summary>The wall-clock and CPU time of one pass over a file.</summary>
/// <param name="Processor">CPU time over all cores, which is less sensitive to other load.</param>
internal sealed record ScanTime(TimeSpan Elapsed, TimeSpan Processor)
{
    /// <summary>Returns the minimum wall-clock and CPU times, possibly from different rounds.</summary>
    public static ScanTime Best(IReadOnlyCollection<ScanTime> times) => new(times.Min(time => time.Elapsed), times.Min(time => time.Processor));
}
