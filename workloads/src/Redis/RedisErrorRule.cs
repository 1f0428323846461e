using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Workloads.Redis;

/// <summary>A rule that classifies a Redis error reply as a definite failure or an indeterminate outcome.</summary>
/// <param name="Text">The text to match.</param>
/// <param name="AtStart">Whether it must begin with <paramref name="Text"/>.</param>
/// <param name="Write">What the error means for a write.</param>
/// <param name="Read">What it means for a read.</param>
internal sealed record RedisErrorRule(string Text, bool AtStart, OperationType Write, OperationType Read)
{
    /// <summary>
    /// Whether the error proves only that the last attempt failed. A forwarding follower may have made an earlier
    /// attempt that succeeded.
    /// </summary>
    public bool CoversOneAttempt { get; init; }

    public bool Matches(string error) =>
        AtStart ? error.StartsWith(Text, StringComparison.Ordinal) : error.Contains(Text, StringComparison.Ordinal);
}
