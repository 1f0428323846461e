using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Runs;

/// <summary>Finds requests that fail in a row for too long.</summary>
/// <param name="Run">The run.</param>
/// <param name="Owed">The time that counts.</param>
internal sealed record Streaks(RunRecord Run, Stretches Owed)
{
    public const int UsualFailures = 10, UsualSeconds = 5;

    /// <summary>A streak is slow if one in so many of its requests took so many nanoseconds.</summary>
    private const long OneSlowIn = 10, SlowTime = 500_000_000;

    public int Failures { get; init; } = UsualFailures;

    public int Seconds { get; init; } = UsualSeconds;

    /// <summary>
    /// How much longer a streak must be if its requests often wait in vain, as on an overloaded machine.
    /// </summary>
    public int TimeoutFactor { get; init; } = 1;

    /// <summary>Returns the first streak, or null.</summary>
    public List<Attempt>? Find(IEnumerable<Attempt> attempts)
    {
        var streak = new List<Attempt>();
        foreach (var attempt in attempts.Where(attempt => !attempt.HasFailed || Owed.Contains(attempt)))
        {
            if (streak.Count > 0 && (!attempt.HasFailed || HasRecovered(streak[^1], attempt)))
            {
                if (IsLong(streak))
                    break;
                streak.Clear();
            }

            if (attempt.HasFailed)
                streak.Add(attempt);
        }

        return IsLong(streak) ? streak : null;
    }

    public double SecondsOf(List<Attempt> streak) =>
        Owed.Between(streak[0].Completion.Time, streak[^1].Completion.Time) / 1e9;

    private static bool IsSlow(List<Attempt> streak) => streak.Count
        <= OneSlowIn * streak.Count(attempt => attempt.Completion.Time - attempt.Invocation.Time >= SlowTime);

    private bool IsLong(List<Attempt> streak) =>
        streak.Count >= Failures && SecondsOf(streak) >= Seconds * (IsSlow(streak) ? TimeoutFactor : 1);

    /// <summary>
    /// Whether the node caught up and was disturbed anew between two failures, which are then unrelated.
    /// </summary>
    private bool HasRecovered(Attempt earlier, Attempt later)
    {
        var (begin, end) = (earlier.Completion.Time, later.Invocation.Time);
        return Owed.Between(begin, end) < end - begin && Run.Timeline
            .Where(entry => entry.Time > begin && entry.Time < end)
            .SkipWhile(entry => !Absences.HasCaughtUp(entry, earlier.Node))
            .Any(entry => entry.Kind == RunEventKind.FaultBegin);
    }
}
