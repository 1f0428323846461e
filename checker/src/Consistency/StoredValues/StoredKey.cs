using Elastickv.Jepsen.Checker.Consistency.Redis.Data;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.StoredValues;

/// <summary>The on-disk rows of one Redis key, decoded for comparison with the model.</summary>
internal sealed class StoredKey
{
    /// <param name="toRunTime">Converts a stored deadline.</param>
    public StoredKey(RedisRows rows, Func<long, TimeRange> toRunTime)
    {
        Values = rows.ReadValues();
        Deadlines =
        [
            .. Values.Select(value => (value.HasOddHeader ? null : value.Deadline) ?? rows.IndexedDeadline)
                .DefaultIfEmpty(rows.IndexedDeadline)
                .Select(deadline => deadline == 0 ? (TimeRange?)null : toRunTime(deadline)),
        ];
        IndexedDeadline = rows.IndexedDeadline == 0 ? null : toRunTime(rows.IndexedDeadline);
        IsLegal = Values is [{ IsIntact: true }] || (Values.Count == 0 && Deadlines[0] is null);
        Entry = Values is [var first, ..] ? first.Entry with { Expiry = Deadlines[0] } : null;
    }

    public List<StoredValue> Values { get; }

    public List<TimeRange?> Deadlines { get; }

    /// <summary>The deadline in the TTL index, or null. A deadline in a value's header overrides it.</summary>
    public TimeRange? IndexedDeadline { get; }

    /// <summary>Whether the rows form exactly one intact value, or no value and no TTL.</summary>
    public bool IsLegal { get; }

    /// <summary>
    /// The stored value, or null. If the key has values of several types, this is the one that most commands see.
    /// </summary>
    public RedisEntry? Entry { get; }

    /// <summary>Each name, value and score that a row holds.</summary>
    public IEnumerable<string> Texts => Values.SelectMany(value => TextsIn(value.Entry.Items).Concat(value.Strays));

    public static IEnumerable<string> TextsIn(OperationValue value) =>
        value.Text is { } text ? [text] : (value.Items ?? []).SelectMany(TextsIn);

    public static bool MayBeAbsent(RedisEntry? entry, TimeRange now) =>
        entry is null || entry.IsEmptied || now.Latest >= entry.Expiry?.Earliest;

    public bool HasContentsOf(RedisEntry? expected) => (Entry?.Type, Entry?.Items) == (expected?.Type, expected?.Items);

    /// <summary>
    /// Checks whether the stored value and TTL match the expected entry. The rows of an expired key or emptied
    /// collection may remain.
    /// </summary>
    public bool Holds(RedisEntry? expected, TimeRange now)
    {
        if (expected is null || Entry is null)
            return IsLegal && MayBeAbsent(expected, now) && MayBeAbsent(Entry, now);
        return IsLegal && HasContentsOf(expected) && (expected.Expiry == Entry.Expiry
            || (expected.Expiry?.Earliest <= Entry.Expiry?.Latest
                && Entry.Expiry?.Earliest <= expected.Expiry?.Latest));
    }

    public override string ToString() => Values.Count == 0
        ? IsLegal ? "nothing" : "only a TTL"
        : string.Join(" and ", Values.Zip(Deadlines, (value, deadline) =>
            CallText.Shorten(PrintableText.Of($"{value.Entry with { Expiry = deadline }}"))
            + (value.Count == value.Length ? "" : $" with the length {value.Length}")
            + (value.Strays.Count == 0 ? "" : " with stray rows")));
}
