using System.Buffers.Binary;
using System.Text;
using System.Text.Json.Nodes;
using Elastickv.Node.AwsJson;
using Elastickv.Node.Dynamo.Values;
using Elastickv.Node.Redis.Data;

namespace Elastickv.Node.Dynamo.Tables;

/// <summary>
/// Rows of tables and items, JSON as clients send it. An item's row key is <c>!ddb|item|</c>, BE4 length and name of the table, type, BE4 length and bytes of the hash key, then type
/// and bytes of the range key. The layout is the reference node's own.
/// </summary>
internal static class TableRows
{
    /// <exception cref="DynamoException">The table does not exist.</exception>
    public static TableDefinition Find(ReadView view, string table) => TryFind(view, table) ?? throw DynamoException.NoTable(table);

    public static TableDefinition? TryFind(ReadView view, string table) => view.Get(TableKey(table)) is { } row ? new TableDefinition(Json.Parse(row)) : null;

    /// <summary>Names of all tables in order.</summary>
    public static IEnumerable<string> Names(ReadView view)
    {
        byte[] prefix = TableKey("");
        return view.Scan(prefix).Select(row => Encoding.UTF8.GetString(row.Key.AsSpan(prefix.Length)));
    }

    public static void Put(WriteView view, TableDefinition table) => view.Put(TableKey(table.Name), Json.Bytes(table.Description).Span);

    public static void Remove(WriteView view, TableDefinition table)
    {
        foreach ((byte[] row, _) in view.Read.Scan(ItemPrefix(table)).ToList())
            view.Delete(row);
        view.Delete(TableKey(table.Name));
    }

    public static JsonObject? Item(ReadView view, byte[] itemKey) => view.Get(itemKey) is { } row ? Json.Parse(row) : null;

    /// <summary>Scans the items under a row key prefix, in key order.</summary>
    public static IEnumerable<KeyValuePair<byte[], JsonObject>> Items(ReadView view, byte[] prefix) =>
        view.Scan(prefix).Select(row => KeyValuePair.Create(row.Key, Json.Parse(row.Value)));

    /// <summary>The row key of the item with these key attributes.</summary>
    /// <exception cref="DynamoException">They are no key of the table.</exception>
    public static byte[] ItemKey(TableDefinition table, JsonObject attributes)
    {
        byte[] partition = PartitionPrefix(table, table.KeyValue(attributes, table.HashKey));
        return table.RangeKey is null ? partition : [.. partition, .. Typed(table.KeyValue(attributes, table.RangeKey))];
    }

    public static byte[] ItemPrefix(TableDefinition table) => [.. "!ddb|item|"u8, .. Sized(Encoding.UTF8.GetBytes(table.Name))];

    public static byte[] PartitionPrefix(TableDefinition table, JsonObject hash) => [.. ItemPrefix(table), .. Sized(Typed(hash))];

    private static byte[] TableKey(string table) => [.. "!ddb|table|"u8, .. Encoding.UTF8.GetBytes(table)];

    private static byte[] Typed(JsonObject value) => [(byte)AttributeValue.TypeOf(value)[0], .. AttributeValue.Bytes(value)];

    private static byte[] Sized(byte[] bytes)
    {
        var sized = new byte[sizeof(int) + bytes.Length];
        BinaryPrimitives.WriteInt32BigEndian(sized, bytes.Length);
        bytes.CopyTo(sized, sizeof(int));
        return sized;
    }
}
