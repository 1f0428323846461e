using System.Collections.Immutable;
using System.Text.Json.Nodes;

namespace Elastickv.Jepsen.Checker.Consistency.Services.Dynamo;

/// <summary>
/// The keys and indexes of a DynamoDB table. A table that the history does not create is assumed to have partition key
/// <c>pk</c> and optional sort key <c>sk</c>. Its indexes project whole items and are named <c>A-index</c> or
/// <c>A-B-index</c> after their key attributes.
/// </summary>
internal sealed class DynamoTable
{
    private const int MaxPartitionKey = 2048, MaxSortKey = 1024;

    private readonly Dictionary<string, string> _types = new(StringComparer.Ordinal);
    private readonly Dictionary<string, DynamoIndex> _indexes = new(StringComparer.Ordinal);

    /// <param name="definition">The request that creates it, if any.</param>
    public DynamoTable(string name, JsonObject? definition)
    {
        (Prefix, IsDeclared) = ($"{name}\n", definition is not null);
        Keys = definition is null ? ["pk", "sk"] : ReadKeys(definition);
        definition?.AllowOnly(
            "TableName", "KeySchema", "AttributeDefinitions", "GlobalSecondaryIndexes", "BillingMode",
            "ProvisionedThroughput");
        foreach (var attribute in definition?["AttributeDefinitions"]?.Elements() ?? [])
            _types[attribute.Members()["AttributeName"].Text()] = attribute!["AttributeType"].Text();
        foreach (var index in definition?["GlobalSecondaryIndexes"]?.Elements() ?? [])
        {
            var projection = index.Members()["Projection"].Members();
            var included = projection["NonKeyAttributes"]?.Elements().Select(one => one.Text()).ToList() ?? [];
            _indexes[index!["IndexName"].Text()] =
                new DynamoIndex(ReadKeys(index), projection["ProjectionType"].Text() == "ALL" ? null : included);
        }
    }

    /// <summary>The common prefix of the row names of this table's items.</summary>
    public string Prefix { get; }

    public bool IsDeclared { get; }

    public ImmutableArray<string> Keys { get; }

    /// <summary>The prefix of the rows of a partition.</summary>
    public string Partition(JsonNode? key) => $"{Prefix}{key?.ToJsonString()}\n";

    /// <summary>Returns the row name of a canonical item or key, without validating it.</summary>
    public string RowOf(JsonObject item) =>
        $"{Partition(item[Keys[0]])}{(Keys.Length > 1 ? item[Keys[1]]?.ToJsonString() : "")}\n";

    /// <summary>Reads the member <c>Item</c> or <c>Key</c> of a request.</summary>
    /// <exception cref="InvalidDataException">Its key does not fit the table.</exception>
    public JsonObject Read(JsonObject request, string member)
    {
        var item = DynamoValues.Map(request[member]);
        var hasOthers = member == "Key" && item.Any(attribute => !Keys.Contains(attribute.Key));
        if (!IsDeclared && (hasOthers || item[Keys[0]] is null))
            throw new NotInModelException("a key other than pk and sk");
        return hasOthers || (IsDeclared && !Keys.All(item.ContainsKey)) || FindBadKeys(item, Keys).Any()
            ? throw new InvalidDataException("the key does not fit the table")
            : item;
    }

    /// <exception cref="InvalidDataException">There is no such index.</exception>
    public DynamoIndex FindIndex(string name) => name.Split('-') switch
    {
        _ when IsDeclared => _indexes.GetValueOrDefault(name) ?? throw new InvalidDataException("no such index"),
        [.. { Length: 1 or 2 } keys, "index"] => new DynamoIndex([.. keys]),
        _ => throw new NotInModelException("an IndexName that no CreateTable defines"),
    };

    /// <exception cref="InvalidDataException">The item has a value that an index cannot have as its key.</exception>
    public void CheckIndexKeys(JsonObject item, StepContext context)
    {
        var bad = _indexes.Values.SelectMany(index => FindBadKeys(item, index.Keys)).ToList();
        if (bad.Count > 0 && !(bad.TrueForAll(IsScalar) && context.IsEnabled(DynamoDeviations.IndexKeyUnchecked)))
            throw new InvalidDataException("a key does not fit its index");
    }

    private static bool IsScalar(JsonObject value) => DynamoValues.TypeOf(value) is "S" or "N" or "B";

    private static ImmutableArray<string> ReadKeys(JsonNode definition) =>
        definition["KeySchema"].Elements() is { Count: 1 or 2 } keys
            ? [.. keys.Select(key => key.Members()["AttributeName"].Text())]
            : throw new NotInModelException("such a KeySchema");

    private IEnumerable<JsonObject> FindBadKeys(JsonObject item, ImmutableArray<string> keys) =>
        from key in keys
        let value = (JsonObject?)item[key]
        where value is not null
        let length = DynamoValues.BytesOf(value)?.Length
        where !IsScalar(value) || length == 0 || length > (key == keys[0] ? MaxPartitionKey : MaxSortKey)
            || _types.GetValueOrDefault(key, DynamoValues.TypeOf(value)) != DynamoValues.TypeOf(value)
        select value;
}
