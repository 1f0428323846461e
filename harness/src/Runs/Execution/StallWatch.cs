namespace Elastickv.Jepsen.Harness.Runs.Execution;

/// <summary>Notices a cluster that is stuck for good, so that the rest of the plan need not be waited for.</summary>
/// <param name="waits">Reads the commit index.</param>
/// <param name="isProgressDue">Whether the log should grow now: no fault explains that it does not.</param>
/// <param name="time">The run's clock.</param>
internal sealed class StallWatch(ClusterWaits waits, Func<bool> isProgressDue, TimeProvider time)
{
    /// <summary>Longer than one wait, whose expiry may heal the fault that stopped the log.</summary>
    private const double Waits = 1.75;

    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);

    private int _milestones;

    public TimeSpan Timeout => waits.Timeout * Waits;

    /// <summary>Notes that the cluster did something that the plan waited for.</summary>
    public void NoteProgress() => Interlocked.Increment(ref _milestones);

    /// <summary>Completes once the cluster is stuck.</summary>
    /// <exception cref="OperationCanceledException">The plan is over.</exception>
    public async Task UntilStuckAsync(CancellationToken cancellationToken)
    {
        var (mark, stalled) = (0UL, TimeSpan.Zero);
        while (stalled < Timeout)
        {
            var (start, wasDue) = (time.GetTimestamp(), isProgressDue());
            await Task.Delay(PollInterval, time, cancellationToken);
            var committed = await waits.CommittedAsync(cancellationToken) ?? 0;
            if (Interlocked.Exchange(ref _milestones, 0) > 0 || committed >= mark + (ulong)(waits.Progress * Waits))
                (mark, stalled) = (Math.Max(mark, committed), TimeSpan.Zero);
            else if (wasDue && isProgressDue())
                stalled += time.GetElapsedTime(start);
        }
    }
}
