namespace Elastickv.Jepsen.Harness.Runs.Logs;

/// <summary>The monotonic clock shared by a run's history and timeline.</summary>
internal sealed class RunClock(TimeProvider time)
{
    private readonly long _start = time.GetTimestamp();

    public TimeProvider Time => time;

    public TimeSpan Elapsed => time.GetElapsedTime(_start);

    /// <summary>Nanoseconds since the start of the run.</summary>
    public long Nanoseconds => Elapsed.Ticks * TimeSpan.NanosecondsPerTick;
}
