using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Runs.Requests;

/// <summary>A time in which requests may fail, in nanoseconds since the start of the run.</summary>
/// <param name="Detail">The fault or step, for a person.</param>
/// <param name="End">When the cluster had recovered, or should have; <see cref="long.MaxValue"/> for never.</param>
/// <param name="Node">The only node whose clients it reaches; null for all.</param>
internal sealed record Disturbance(Reason Reason, string Detail, long Begin, long End, string? Node = null)
{
    /// <summary>For how long afterwards nodes may still have its backlog, or an open circuit breaker.</summary>
    public const long Grace = 2_000_000_000;

    public bool Reaches(Attempt attempt, bool anyNode = false) => (anyNode || Node is null || Node == attempt.Node)
        && Overlaps(attempt.Invocation.Time, attempt.Completion.Time, Grace);

    /// <param name="grace">For how long its effects may outlast it.</param>
    public bool Overlaps(long begin, long end, long grace = 0) => end >= Begin && begin - grace <= End;
}
