namespace Elastickv.Jepsen.Harness.Runs.Execution;

/// <summary>Detects a cluster whose log has stopped growing, so that the plan can end early.</summary>
/// <param name="waits">Reads the commit index.</param>
/// <param name="isProgressDue">Whether the log should grow now: no fault explains that it does not.</param>
internal sealed class StallWatch(ClusterWaits waits, Func<bool> isProgressDue, TimeProvider time)
{
    /// <summary>
    /// The stall timeout as a multiple of a plan step's wait timeout. It is longer because the plan may heal the
    /// blocking fault once a wait times out.
    /// </summary>
    private const double TimeoutFactor = 1.75;

    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);

    private int _milestones;

    public TimeSpan Timeout => waits.Timeout * TimeoutFactor;

    /// <summary>Resets the stall timer because an awaited condition was met.</summary>
    public void NoteProgress() => Interlocked.Increment(ref _milestones);

    /// <exception cref="OperationCanceledException">The plan is over.</exception>
    public async Task UntilStuckAsync(CancellationToken cancellationToken)
    {
        var (mark, stalled) = (0UL, TimeSpan.Zero);
        while (stalled < Timeout)
        {
            var (start, wasDue) = (time.GetTimestamp(), isProgressDue());
            await Task.Delay(PollInterval, time, cancellationToken);
            var committed = await waits.CommittedAsync(cancellationToken) ?? 0;
            if (Interlocked.Exchange(ref _milestones, 0) > 0 || committed >= mark + (ulong)(waits.Progress * TimeoutFactor))
                (mark, stalled) = (Math.Max(mark, committed), TimeSpan.Zero);
            else if (wasDue && isProgressDue())
                stalled += time.GetElapsedTime(start);
        }
    }
}
