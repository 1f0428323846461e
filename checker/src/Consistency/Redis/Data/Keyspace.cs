using System.Collections.Immutable;

namespace Elastickv.Jepsen.Checker.Consistency.Redis.Data;

/// <summary>The contents of a database. Immutable, and compared by value.</summary>
internal sealed class Keyspace : IEquatable<Keyspace>
{
    private readonly ImmutableSortedDictionary<string, RedisEntry> _entries;
    private int? _hash;

    private Keyspace(ImmutableSortedDictionary<string, RedisEntry> entries) => _entries = entries;

    public static Keyspace Empty { get; } =
        new(ImmutableSortedDictionary.Create<string, RedisEntry>(StringComparer.Ordinal));

    public IEnumerable<string> Keys => _entries.Keys;

    public RedisEntry? this[string key] => _entries.GetValueOrDefault(key);

    /// <param name="key">The key.</param>
    /// <param name="entry">Its new value; null deletes it.</param>
    public Keyspace With(string key, RedisEntry? entry) =>
        new(entry is null ? _entries.Remove(key) : _entries.SetItem(key, entry));

    public bool Equals(Keyspace? other) =>
        other is not null
        && (ReferenceEquals(_entries, other._entries)
            || (_entries.Count == other._entries.Count && _entries.All(one => one.Value == other[one.Key])));

    public override bool Equals(object? obj) => Equals(obj as Keyspace);

    public override int GetHashCode() =>
        _hash ??= _entries.Aggregate(0, (hash, one) => HashCode.Combine(hash, one.Key, one.Value));

    public override string ToString() => $"{{{string.Join(", ", _entries.Select(one => $"{one.Key}: {one.Value}"))}}}";
}
