using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Consistency.Redis.Data;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Redis.Commands;

/// <summary>
/// The arguments and working keyspace of one running command. Expired keys have already been removed.
/// </summary>
internal sealed class Execution(ImmutableArray<string> words, Keyspace keyspace, TimeRange now)
{
    public const long LongestTtl = TimeRange.Infinity / 2;

    /// <summary>The TTL limit in milliseconds. Adding this much to any Unix time after 2001 overflows.</summary>
    public const long OverflowingTtl = long.MaxValue - 1_000_000_000_000;

    public ImmutableArray<string> Words => words;

    /// <summary>The first argument.</summary>
    public string Key => words[1];

    public TimeRange Now => now;

    public Keyspace Keyspace { get; set; } = keyspace;

    /// <summary>The key whose last element the command removed, if any.</summary>
    public (string Key, RedisEntry Entry)? Emptied { get; private set; }

    public string Option(int index) => words[index].ToUpperInvariant();

    public long Integer(int index) =>
        RedisNumbers.ParseInteger(words[index]) ?? throw RedisErrorException.NotAnInteger();

    public long NonNegative(int index) =>
        Integer(index) is >= 0 and var count ? count : throw new RedisErrorException("ERR value is out of range");

    public double Score(int index) => RedisNumbers.ParseScore(words[index]) ?? throw RedisErrorException.NotAFloat();

    /// <summary>Parses a TTL argument into milliseconds. Throws Redis's error if it is out of range.</summary>
    public long Ttl(int index, long unit, bool mustBePositive)
    {
        var ttl = (Int128)Integer(index) * unit;
        return ttl >= OverflowingTtl || ttl < long.MinValue || (mustBePositive && ttl <= 0)
            ? throw new RedisErrorException("ERR invalid expire time")
            : (long)ttl;
    }

    /// <summary>The elements from one index to another, inclusive; negative indexes count from the end.</summary>
    public static List<T> Slice<T>(List<T> items, long from, long to)
    {
        var first = Math.Max(from < 0 ? from + items.Count : from, 0);
        var last = Math.Min(to < 0 ? to + items.Count : to, items.Count - 1);
        return first > last ? [] : items.GetRange((int)first, (int)(last - first + 1));
    }

    /// <summary>Returns a key's entry, or null if it is missing. Throws WRONGTYPE if it has another type.</summary>
    public RedisEntry? Find(string key, string type) =>
        Keyspace[key] is { } entry ? entry.Type == type ? entry : throw RedisErrorException.WrongType() : null;

    /// <summary>A copy of the items of a key; empty if it is missing.</summary>
    public List<string> Load(string key, string type) =>
        [.. Find(key, type)?.Items.Items!.Value.Select(item => item.Text!) ?? []];

    /// <summary>Replaces the items and keeps the TTL. A collection without items is deleted.</summary>
    public void Store(string key, string type, IEnumerable<string> items) =>
        Store(key, type, RedisReply.Of(items).Value);

    public void Store(string key, string type, OperationValue items)
    {
        var old = Keyspace[key];
        if (items.Count == 0 && old is not null)
            Emptied = (key, old with { Items = items });
        Put(key, items.Count == 0 ? null : new RedisEntry(type, items, old?.Expiry) { Miscount = old?.Miscount ?? 0 });
    }

    public void Put(string key, RedisEntry? entry) => Keyspace = Keyspace.With(key, entry);
}
