using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Runs.Requests;

/// <summary>An interval in which requests may fail, in nanoseconds since the start of the run.</summary>
/// <param name="Detail">A description of the fault or step, for the report.</param>
/// <param name="End">When the cluster had recovered, or should have; <see cref="long.MaxValue"/> for never.</param>
/// <param name="Node">The only node whose clients are affected; null for all nodes.</param>
internal sealed record Disturbance(Reason Reason, string Detail, long Begin, long End, string? Node = null)
{
    /// <summary>
    /// The time after a disturbance in which nodes may still have a backlog or an open circuit breaker, in nanoseconds.
    /// </summary>
    public const long Grace = 2_000_000_000;

    public bool Reaches(Attempt attempt, bool anyNode = false) => (anyNode || Node is null || Node == attempt.Node)
        && Overlaps(attempt.Invocation.Time, attempt.Completion.Time, Grace);

    /// <param name="grace">How long the effects may last after <c>End</c>, in nanoseconds.</param>
    public bool Overlaps(long begin, long end, long grace = 0) => end >= Begin && begin - grace <= End;
}
