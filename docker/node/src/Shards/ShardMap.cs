using System.Buffers.Binary;
using System.Buffers.Text;
using System.Collections.Immutable;
using System.Text;
using Elastickv.Node.Configuration;

namespace Elastickv.Node.Shards;

/// <summary>
/// Finds the group that holds a row. As upstream, a Redis or RawKV value is placed by its user key, and a DynamoDB
/// item by its table. All S3 rows stay together, and so do all SQS rows.
/// </summary>
internal sealed class ShardMap(ImmutableArray<ShardRange> ranges)
{
    private const string Item = "!ddb|item|";

    private static readonly byte[][] Sized = Encode(
        "!lst|meta|d|", "!hs|meta|d|", "!st|meta|d|", "!zs|meta|d|", "!hs|meta|", "!st|meta|", "!zs|meta|", "!hs|fld|",
        "!st|mem|", "!zs|mem|", "!zs|scr|", "!stream|meta|", "!stream|ent|", Item);

    private static readonly byte[][] Bare = Encode("!redis|str|", "!redis|ttl|", "!lst|meta|", "!raw|");
    private static readonly byte[][] Whole = Encode("!s3|", "!sqs|");

    public ulong GroupOf(ReadOnlySpan<byte> row) => Find(SharedRoute(row) ?? OwnRoute(row));

    /// <summary>The groups that may hold a row with this prefix.</summary>
    public IEnumerable<ulong> GroupsUnder(ReadOnlySpan<byte> prefix) =>
        SharedRoute(prefix) is { } route ? [Find(route)] : ranges.Select(range => range.Group).Distinct();

    /// <summary>Returns the routing key shared by all rows with this prefix; null if they may differ.</summary>
    private static byte[]? SharedRoute(ReadOnlySpan<byte> prefix)
    {
        foreach (var family in Sized)
        {
            if (prefix.StartsWith(family) && SizedKey(prefix[family.Length..]) is { } key)
                return Ascii.Equals(family, Item) ? TableRoute(key) : key;
        }

        foreach (var family in Whole)
        {
            if (prefix.StartsWith(family))
                return family;
        }

        return null;
    }

    private static byte[] OwnRoute(ReadOnlySpan<byte> row)
    {
        foreach (var family in Bare)
        {
            if (row.StartsWith(family))
                return row[family.Length..].ToArray();
        }

        var listItem = "!lst|itm|"u8;
        var table = "!ddb|table|"u8;
        if (row.StartsWith(listItem) && row.Length >= listItem.Length + sizeof(long))
            return row[listItem.Length..^sizeof(long)].ToArray();
        return row.StartsWith(table) ? TableRoute(row[table.Length..]) : row.ToArray();
    }

    private static byte[]? SizedKey(ReadOnlySpan<byte> rest) =>
        BinaryPrimitives.TryReadUInt32BigEndian(rest, out var length) && length <= rest.Length - sizeof(uint)
            ? rest.Slice(sizeof(uint), (int)length).ToArray()
            : null;

    private static byte[] TableRoute(ReadOnlySpan<byte> table) =>
        [.. "!ddb|route|table|"u8, .. Base64Url.EncodeToUtf8(table)];

    private static byte[][] Encode(params string[] families) => [.. families.Select(Encoding.ASCII.GetBytes)];

    private ulong Find(byte[] route) => ranges.Last(range => range.Start.AsSpan().SequenceCompareTo(route) <= 0).Group;
}
