using System.Collections.Immutable;

namespace Elastickv.Jepsen.Checker.Consistency.Redis.Data;

/// <summary>The contents of a database. Immutable, and compared by value.</summary>
internal sealed class Keyspace : IEquatable<Keyspace>
{
    private readonly ImmutableSortedDictionary<string, RedisEntry> _entries;
    private readonly Keyspace? _aside;
    private int? _hash;

    private Keyspace(ImmutableSortedDictionary<string, RedisEntry> entries, Keyspace? aside = null) =>
        (_entries, _aside) = (entries, aside);

    public static Keyspace Empty { get; } =
        new(ImmutableSortedDictionary.Create<string, RedisEntry>(StringComparer.Ordinal));

    public IEnumerable<string> Keys => _entries.Keys;

    public RedisEntry? this[string key] => _entries.GetValueOrDefault(key);

    /// <param name="entry">Its new value; null deletes it.</param>
    public Keyspace With(string key, RedisEntry? entry) =>
        new(entry is null ? _entries.Remove(key) : _entries.SetItem(key, entry), _aside);

    /// <summary>Returns a temporary entry of the running transaction, invisible to commands, or null.</summary>
    public RedisEntry? GetAside(string label, string key) => _aside?[$"{label} {key}"];

    public Keyspace SetAside(string label, string key, RedisEntry? entry) =>
        new(_entries, (_aside ?? Empty).With($"{label} {key}", entry) is { _entries.Count: > 0 } aside ? aside : null);

    public Keyspace DropAside() => _aside is null ? this : new Keyspace(_entries);

    public bool Equals(Keyspace? other) =>
        other is not null
        && Equals(_aside, other._aside)
        && (ReferenceEquals(_entries, other._entries)
            || (_entries.Count == other._entries.Count && _entries.All(one => one.Value == other[one.Key])));

    public override bool Equals(object? obj) => Equals(obj as Keyspace);

    public override int GetHashCode() =>
        _hash ??= _entries.Aggregate(0, (hash, one) => HashCode.Combine(hash, one.Key, one.Value));

    public override string ToString() => $"{{{string.Join(", ", _entries.Select(one => $"{one.Key}: {one.Value}"))}}}";
}
