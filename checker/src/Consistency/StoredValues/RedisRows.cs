using System.Buffers.Binary;
using System.Text;
using Elastickv.Jepsen.Checker.Consistency.Redis.Data;
using Elastickv.Jepsen.Checker.Consistency.Specifications;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.StoredValues;

/// <summary>Reads the rows of one Redis key, as elastickv and the reference node lay them out.</summary>
/// <param name="rows">The key's live rows, in order.</param>
internal sealed class RedisRows(IEnumerable<KeyValuePair<string, byte[]>> rows, PaddingRemover removePadding)
{
    private const int Number = sizeof(long);

    private readonly ILookup<(RowFamily Family, string? Type), (string Name, byte[] Value)> _rows = rows
        .Select(row => (Key: RowKey.Parse(row.Key), row.Value))
        .ToLookup(row => (row.Key.Family, row.Key.Layout?.Type), row => (row.Key.Split().Part, row.Value));

    /// <summary>
    /// The key's deadline in the TTL index, or 0. It applies to values without a deadline in their header.
    /// </summary>
    public long IndexedDeadline => Read(Find(RowFamily.Deadline), 0) ?? 0;

    /// <summary>Decodes one value per Redis type that has rows. A correct key has at most one.</summary>
    /// <exception cref="InvalidDataException">A row has an unknown format.</exception>
    public List<StoredValue> ReadValues() =>
        _rows.Contains((RowFamily.Unlisted, null)) ? throw StoredMessage.Unknown() :
    [
        .. new[]
        {
            ReadString(), ReadList(),
            ReadElements(RedisEntry.Hash, RowFamily.HashField, row => [Decode(row.Name), Decode(row.Value)]),
            ReadElements(RedisEntry.Set, RowFamily.SetMember, row => [Decode(row.Name)]),
            ReadSortedSet(),
            ReadWhole(RedisEntry.Hash, "\0RH\u0001"u8, all =>
                all.Messages(1).Select(one => new[] { Decode(one.Bytes(1)), Decode(one.Bytes(2)) })),
            ReadWhole(RedisEntry.Set, "\0RS\u0001"u8, all => all.All(1).Select(member => new[] { Decode(member) })),
            ReadWhole(RedisEntry.SortedSet, "\0RZ\u0001"u8, all => all.Messages(1).Select(one => new[]
            {
                Decode(one.Bytes(1)), FormatScore(BinaryPrimitives.ReverseEndianness(Read(one.Bytes(2), 0) ?? 0)),
            })),
            ReadStream(),
        }.OfType<StoredValue>(),
    ];

    public static long? Read(ReadOnlySpan<byte> bytes, int field) =>
        bytes.Length >= (field + 1) * Number ? BinaryPrimitives.ReadInt64BigEndian(bytes[(field * Number)..]) : null;

    private static long Read(string name, int field) =>
        Read(Encoding.Latin1.GetBytes(name), field) ?? throw StoredMessage.Unknown();

    private static string FormatScore(long bits) => RedisNumbers.Format(BitConverter.Int64BitsToDouble(bits));

    private static OperationValue FormatId(long? time, long? sequence) =>
        OperationValue.Of(
            FormattableString.Invariant($"{unchecked((ulong)(time ?? 0))}-{unchecked((ulong)(sequence ?? 0))}"));

    /// <summary>Puts the elements of a hash, set or sorted set into the order that the model keeps them in.</summary>
    private static RedisEntry Sort(string type, IEnumerable<string[]> elements)
    {
        var sorted = type == RedisEntry.SortedSet
            ? elements.OrderBy(one => RedisNumbers.ParseScore(one[1]) ?? throw StoredMessage.Unknown())
                .ThenBy(one => one[0], Utf8Order.Instance)
            : elements.OrderBy(one => one[0], StringComparer.Ordinal);
        return new RedisEntry(type, RedisReply.Of(sorted.SelectMany(one => one)).Value);
    }

    /// <summary>Decodes a stream entry in the reference node's format of length-prefixed fields.</summary>
    private static List<byte[]> SplitFields(ReadOnlySpan<byte> rest)
    {
        var fields = new List<byte[]>();
        while (BinaryPrimitives.TryReadUInt32BigEndian(rest, out var length) && length <= rest.Length - sizeof(int))
        {
            fields.Add(rest.Slice(sizeof(int), (int)length).ToArray());
            rest = rest[(sizeof(int) + (int)length)..];
        }

        return fields;
    }

    /// <summary>Decodes a client's bytes as the history has them. Padding need not be text, so it goes first.</summary>
    private string Decode(byte[] stored) => Encoding.UTF8.GetString(removePadding(stored).Span);

    private string Decode(string name) => Decode(Encoding.Latin1.GetBytes(name));

    private byte[]? Find(RowFamily family, string type = "") => _rows[(family, type)].FirstOrDefault().Value;

    private bool Has(string type, RowFamily element) => _rows.Contains((element, type))
        || _rows.Contains((RowFamily.Header, type)) || _rows.Contains((RowFamily.Size, type));

    private long Sum(string type, int field, int delta) => _rows[(RowFamily.Size, type)].Aggregate(
        Read(Find(RowFamily.Header, type), field) ?? 0, (sum, row) => unchecked(sum + (Read(row.Value, delta) ?? 0)));

    private StoredValue? ReadString()
    {
        if (Find(RowFamily.RedisString) is not { } body)
            return null;
        var hasHeader = StringValue.TryValue(body, out var text);
        var entry = new RedisEntry(RedisEntry.Text, RedisReply.Of([Decode(hasHeader ? text.ToArray() : body)]).Value);
        var deadline = hasHeader ? Read(body.AsSpan(3..^text.Length), 0) ?? 0 : (long?)null;
        return new StoredValue(entry, 1, 1) { Deadline = deadline };
    }

    private StoredValue? ReadList()
    {
        if (!Has(RedisEntry.List, RowFamily.ListItem))
            return null;
        var (head, length) = (Sum(RedisEntry.List, 0, 0), Sum(RedisEntry.List, 2, 1));
        var items = _rows[(RowFamily.ListItem, RedisEntry.List)].ToLookup(
            row => unchecked((Read(row.Name, 0) ^ long.MinValue) - head) is var at && at >= 0 && at < length,
            row => Decode(row.Value));
        var entry = new RedisEntry(RedisEntry.List, RedisReply.Of(items[true]).Value);
        return new StoredValue(entry, entry.Items.Count, length)
        {
            Deadline = Read(Find(RowFamily.Header, RedisEntry.List), 3),
            Strays = [.. items[false]],
        };
    }

    private StoredValue? ReadElements(string type, RowFamily element, Func<(string Name, byte[] Value), string[]> read)
    {
        if (!Has(type, element))
            return null;
        var elements = _rows[(element, type)].Select(read).ToList();
        return new StoredValue(Sort(type, elements), elements.Count, Sum(type, 0, 0))
        {
            Deadline = Read(Find(RowFamily.Header, type), 1),
        };
    }

    private StoredValue? ReadSortedSet()
    {
        var set = ReadElements(
            RedisEntry.SortedSet, RowFamily.Score, row => [Decode(row.Name), FormatScore(Read(row.Value, 0) ?? 0)]);
        var strays = _rows[(RowFamily.ScoreIndex, RedisEntry.SortedSet)]
            .Select(row => (Bits: Read(row.Name, 0), Name: Decode(row.Name[Number..])))
            .Select(row => (row.Name, Score: FormatScore(row.Bits < 0 ? row.Bits ^ long.MinValue : ~row.Bits)))
            .ToHashSet();
        strays.SymmetricExceptWith(
            (set?.Entry.Items.Items ?? []).Chunk(2).Select(pair => (pair[0].Text!, pair[1].Text!)));
        return strays.Count == 0 ? set : (set ?? new StoredValue(Sort(RedisEntry.SortedSet, []), 0, 0)) with
        {
            Strays = [.. strays.SelectMany(one => new[] { one.Name, one.Score })],
        };
    }

    /// <summary>Decodes a collection that is stored in a single row, or returns null if there is none.</summary>
    private StoredValue? ReadWhole(
        string type, ReadOnlySpan<byte> mark, Func<StoredMessage, IEnumerable<string[]>> read) =>
        Find(RowFamily.Collection, type) is { } body && read(new StoredMessage(body, mark)).ToList() is var elements
            ? new StoredValue(Sort(type, elements), elements.Count, elements.Count)
            : null;

    private StoredValue? ReadStream()
    {
        var plain = _rows[(RowFamily.StreamEntry, RowLayout.PlainStream)].ToList();
        var entries = _rows[(RowFamily.StreamEntry, RedisEntry.Stream)]
            .Select(row => (row.Name, Fields: new StoredMessage(row.Value, "\0RXE\u0001"u8).All(2).ToList()))
            .Concat(plain.Select(row => (row.Name, Fields: SplitFields(row.Value))))
            .Select(row => OperationValue.Of(
                FormatId(Read(row.Name, 0), Read(row.Name, 1)), RedisReply.Of(row.Fields.Select(Decode)).Value))
            .ToList();
        var header = Find(RowFamily.Header, RedisEntry.Stream);
        if (header is null && entries.Count == 0)
            return null;

        // The reference node has the length last, and older builds of elastickv first. An empty stream's length is 0.
        var isPlain = entries.Count == 0 ? Read(header, 0) != 0 : plain.Count > 0;
        var (length, id) = isPlain && header?.Length == 3 * Number ? (2, 0) : (0, 1);
        var items = OperationValue.Of([FormatId(Read(header, id), Read(header, id + 1)), .. entries]);
        return new StoredValue(new RedisEntry(RedisEntry.Stream, items), entries.Count, Read(header, length) ?? 0)
        {
            Deadline = Read(header, 3),
        };
    }
}
