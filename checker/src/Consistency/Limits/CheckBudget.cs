using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Limits;

/// <summary>Enforces the time and memory limits of one check.</summary>
internal sealed class CheckBudget(SearchLimits limits, TimeProvider clock, CancellationToken cancellationToken)
{
    private const int StepsBetweenTimeChecks = 1 << 16;

    private readonly long _started = clock.GetTimestamp();
    private long _usedBytes;
    private int _stepsLeft = StepsBetweenTimeChecks;

    public bool TimeIsUp => clock.GetElapsedTime(_started) >= limits.Time;

    /// <summary>
    /// Returns a budget with half the remaining time and all remaining memory, for an attempt that may fail.
    /// </summary>
    public CheckBudget Half()
    {
        var left = limits.Time - clock.GetElapsedTime(_started);
        return new CheckBudget(limits with { Time = left / 2, MemoryBytes = limits.MemoryBytes - _usedBytes }, clock, cancellationToken);
    }

    /// <exception cref="UndecidedException">There is no time left.</exception>
    /// <exception cref="OperationCanceledException">The check was cancelled.</exception>
    public void CheckTime()
    {
        cancellationToken.ThrowIfCancellationRequested();
        if (TimeIsUp)
            throw new UndecidedException("time-limit", $"Inconclusive: the check reached {LimitText.OfTime(limits)}.");
    }

    /// <summary>Counts loop steps, and periodically checks the time limit.</summary>
    /// <exception cref="UndecidedException">There is no time left.</exception>
    public void CountSteps(int steps)
    {
        _stepsLeft -= steps;
        if (_stepsLeft > 0)
            return;
        _stepsLeft = StepsBetweenTimeChecks;
        CheckTime();
    }

    /// <exception cref="UndecidedException">The memory limit is exceeded.</exception>
    public void Reserve(long bytes)
    {
        _usedBytes += bytes;
        if (_usedBytes > limits.MemoryBytes)
            throw new UndecidedException(EvidenceKinds.MemoryLimit,
                $"Inconclusive: the check reached {LimitText.OfMemory(limits)}.");
    }
}
