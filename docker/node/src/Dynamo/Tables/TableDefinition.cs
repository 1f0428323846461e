using System.Text.Json.Nodes;
using Elastickv.Node.Dynamo.Values;

namespace Elastickv.Node.Dynamo.Tables;

/// <summary>The key schema and indexes of a DynamoDB table.</summary>
/// <param name="description">The table description, as stored and returned to clients.</param>
internal sealed class TableDefinition(JsonObject description)
{
    private const int MaxHashBytes = 2048, MaxRangeBytes = 1024;

    public JsonObject Description => description;

    public string Name { get; } = description["TableName"]!.GetValue<string>();

    public string HashKey { get; } = KeyOfType(description, "HASH") ?? throw DynamoException.Validation("No Hash Key specified in schema. All Dynamo DB tables must have exactly one hash key");

    /// <summary>The range key's attribute name; null if the table has none.</summary>
    public string? RangeKey { get; } = KeyOfType(description, "RANGE");

    public IEnumerable<string> Keys => RangeKey is null ? [HashKey] : [HashKey, RangeKey];

    public IEnumerable<TableIndex> Indexes =>
        description["GlobalSecondaryIndexes"]?.AsArray().Select(index => new TableIndex(this, index!.AsObject())) ?? [];

    /// <summary>The attributes that are keys of an index and not of the table.</summary>
    public IEnumerable<string> IndexKeys =>
        Indexes.SelectMany(index => index.Keys).Except(Keys, StringComparer.Ordinal);

    /// <param name="name">The name of an index; null for the table itself.</param>
    public TableIndex FindIndex(string? name) => name is null
        ? new TableIndex(this, description)
        : Indexes.FirstOrDefault(index => index.Name == name) ?? throw DynamoException.Validation("unknown index");

    /// <summary>Validates and returns a key attribute's value.</summary>
    /// <exception cref="DynamoException">It is missing, empty, too long or of another type than the table has it.</exception>
    public JsonObject KeyValue(JsonObject attributes, string key)
    {
        if (attributes[key] is not JsonObject value)
            throw DynamoException.Validation($"One or more parameter values were invalid: Missing the key {key} in the item");
        string type = TypeOf(key);
        if (AttributeValue.TypeOf(value) != type)
            throw DynamoException.Validation($"One or more parameter values were invalid: Type mismatch for key {key} expected: {type} actual: {AttributeValue.TypeOf(value)}");
        int length = AttributeValue.Bytes(value).Length;
        if (length == 0 || length > (key == HashKey ? MaxHashBytes : MaxRangeBytes))
            throw DynamoException.Validation($"One or more parameter values are not valid. The value of the key attribute {key} has {length} bytes");
        return value;
    }

    /// <exception cref="DynamoException">The attributes are not exactly those of a key.</exception>
    public JsonObject RequireKey(JsonObject attributes) =>
        attributes.Count == Keys.Count() && Keys.All(attributes.ContainsKey) ? attributes : throw DynamoException.Validation("The provided key element does not match the schema");

    private string TypeOf(string key) =>
        ((JsonArray)description["AttributeDefinitions"]!).First(one => one!["AttributeName"]!.GetValue<string>() == key)!["AttributeType"]!.GetValue<string>();

    public static string? KeyOfType(JsonObject description, string type) =>
        ((JsonArray)description["KeySchema"]!).FirstOrDefault(one => one!["KeyType"]!.GetValue<string>() == type)?["AttributeName"]!.GetValue<string>();
}
