using Elastickv.Jepsen.Checker.Consistency.Redis.Data;

namespace Elastickv.Jepsen.Checker.Consistency.StoredValues;

/// <summary>What the rows of one type hold under a Redis key.</summary>
/// <param name="Entry">The value, without its deadline.</param>
/// <param name="Count">How many elements have a row.</param>
/// <param name="Length">How many the header and its deltas count.</param>
internal sealed record StoredValue(RedisEntry Entry, long Count, long Length)
{
    /// <summary>
    /// The deadline in its header, in Unix milliseconds: 0 for none, and null if it has no such field.
    /// </summary>
    public long? Deadline { get; init; }

    /// <summary>The elements that its positions, or its index of scores, contradict.</summary>
    public IReadOnlyList<string> Strays { get; init; } = [];

    /// <summary>
    /// Whether its header has something else in the place of a deadline: no run took place before 2001.
    /// </summary>
    public bool HasOddHeader => Deadline is not 0 and < 1_000_000_000_000;

    public bool IsIntact => Count == Length && Strays.Count == 0 && !HasOddHeader;
}
