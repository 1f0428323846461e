using Elastickv.Jepsen.Checker.Consistency.Redis.Data;

namespace Elastickv.Jepsen.Checker.Consistency.Redis;

/// <summary>
/// The contents that a database may have. There are several only when it is open whether a key expired.
/// </summary>
internal sealed class RedisState(IEnumerable<Keyspace> candidates) : IEquatable<RedisState>
{
    public IReadOnlyList<Keyspace> Candidates { get; } = [.. candidates.Distinct()];

    public bool Equals(RedisState? other) =>
        other is not null && Candidates.Count == other.Candidates.Count && Candidates.All(other.Candidates.Contains);

    public override bool Equals(object? obj) => Equals(obj as RedisState);

    public override int GetHashCode() => Candidates.Aggregate(0, (hash, keyspace) => hash ^ keyspace.GetHashCode());

    public override string ToString() => string.Join(" or ", Candidates);
}
