using System.ComponentModel;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Workloads.Redis;

/// <summary>One row of the outcome table.</summary>
/// <param name="Text">What the error reply holds.</param>
/// <param name="AtStart">Whether it must begin with <paramref name="Text"/>.</param>
/// <param name="Write">What the error means for a write.</param>
/// <param name="Read">What it means for a read.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record RedisErrorRule(string Text, bool AtStart, OperationType Write, OperationType Read)
{
    /// <summary>
    /// Whether the refusal depends on the moment. A follower retries what it forwards and reports only the last attempt,
    /// so such an error proves nothing about earlier ones.
    /// </summary>
    public bool CoversOneAttempt { get; init; }

    public bool Matches(string error) =>
        AtStart ? error.StartsWith(Text, StringComparison.Ordinal) : error.Contains(Text, StringComparison.Ordinal);
}
