using Elastickv.Jepsen.Checker.Consistency.Redis.Data;

namespace Elastickv.Jepsen.Checker.Consistency.StoredValues;

/// <summary>The value decoded from a Redis key's on-disk rows of one type.</summary>
/// <param name="Entry">The value, without its deadline.</param>
/// <param name="Count">How many elements have a row.</param>
/// <param name="Length">The length according to the header and its deltas.</param>
internal sealed record StoredValue(RedisEntry Entry, long Count, long Length)
{
    /// <summary>
    /// The expiry time in the value's header, in Unix milliseconds. 0 means no expiry; null means the header lacks the
    /// field.
    /// </summary>
    public long? Deadline { get; init; }

    /// <summary>The elements that lie outside the list's bounds or disagree with the score index.</summary>
    public IReadOnlyList<string> Strays { get; init; } = [];

    /// <summary>Whether the header's deadline is implausible: non-zero but before September 2001.</summary>
    public bool HasOddHeader => Deadline is not 0 and < 1_000_000_000_000;

    public bool IsIntact => Count == Length && Strays.Count == 0 && !HasOddHeader;
}
