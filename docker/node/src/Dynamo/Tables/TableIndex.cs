using System.Text.Json.Nodes;
using Elastickv.Node.Dynamo.Values;

namespace Elastickv.Node.Dynamo.Tables;

/// <summary>
/// A table's primary or global secondary index. Computed at read time, because index rows would put attribute values
/// into row keys, which are never encrypted.
/// </summary>
/// <param name="description">The description of the index, or of the table.</param>
internal sealed class TableIndex(TableDefinition table, JsonObject description)
{
    private readonly string? _projection = (string?)description["Projection"]?["ProjectionType"];

    public string? Name { get; } = (string?)description["IndexName"];

    public string HashKey { get; } =
        TableDefinition.KeyOfType(description, "HASH") ?? throw DynamoException.Validation("an index needs a hash key");

    public string? RangeKey { get; } = TableDefinition.KeyOfType(description, "RANGE");

    /// <summary>The index's sort attributes: its own keys, then the table's.</summary>
    public IEnumerable<string> Keys =>
        new[] { HashKey, RangeKey }.OfType<string>().Union(table.Keys, StringComparer.Ordinal);

    public bool HasWholeItems => _projection is null or "ALL";

    public bool Projects(string attribute) => HasWholeItems
        || Keys.Contains(attribute, StringComparer.Ordinal)
        || description["Projection"]!["NonKeyAttributes"]?.AsArray().Any(name => (string?)name == attribute) == true;

    public JsonObject Project(JsonObject item) => HasWholeItems ? item : Select(item, Projects);

    public JsonObject KeyIn(JsonObject item) => Select(item, name => Keys.Contains(name, StringComparer.Ordinal));

    /// <exception cref="DynamoException">An item lacks a key attribute.</exception>
    public int Compare(JsonObject one, JsonObject other) => Keys
        .Select(key => AttributeValue.Compare(table.KeyValue(one, key), table.KeyValue(other, key)) ?? 0)
        .FirstOrDefault(order => order != 0);

    private static JsonObject Select(JsonObject item, Func<string, bool> keeps) =>
        new(item.Where(one => keeps(one.Key)).Select(one => KeyValuePair.Create(one.Key, one.Value?.DeepClone())));
}
