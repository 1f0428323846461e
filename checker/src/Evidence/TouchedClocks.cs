namespace Elastickv.Jepsen.Checker.Evidence;

/// <summary>
/// Determines how long node clocks are reliable. Time-dependent checks stop at the first clock fault or change of the
/// host's clock.
/// </summary>
internal static class TouchedClocks
{
    private const string ClockFaults = "clock-";

    /// <summary>The clock skew allowed between nodes without clock faults, in nanoseconds.</summary>
    public const long Tolerance = 500_000_000;

    /// <summary>The longest delay before a change of the host's clock is detected, in nanoseconds.</summary>
    private const long DetectionDelay = 1_000_000_000;

    /// <summary>
    /// Returns the time of the first clock fault or host clock change, in nanoseconds of the run, or
    /// <see cref="long.MaxValue"/>.
    /// </summary>
    public static long Since(IEnumerable<RunEvent> timeline) => timeline.Select(TouchedAt).OfType<long>().DefaultIfEmpty(long.MaxValue).Min();

    private static long? TouchedAt(RunEvent happened) => happened.Kind switch
    {
        RunEventKind.FaultBegin when happened.Name.StartsWith(ClockFaults, StringComparison.Ordinal) => happened.Time,
        RunEventKind.Note when happened.Name == RunNote.ClockSet => happened.Time - DetectionDelay,
        _ => null,
    };
}
