using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Services.Dynamo;

/// <summary>Converts between DynamoDB items and model rows.</summary>
internal static class DynamoRows
{
    public static JsonObject? Read(OperationValue row) => row.Text is { } text ? JsonNode.Parse(text).Members() : null;

    public static OperationValue Write(JsonObject? item) =>
        item is null ? OperationValue.Nil : ServiceHistory.Format(item);

    /// <summary>The attributes of an item that have these names; null if it has none of them.</summary>
    public static JsonObject? Select(JsonObject? item, params IEnumerable<string> names) =>
        item?.Where(attribute => names.Contains(attribute.Key, StringComparer.Ordinal)).ToList() is [_, ..] chosen
            ? new JsonObject(
                chosen.Select(attribute => KeyValuePair.Create(attribute.Key, attribute.Value?.DeepClone())))
            : null;
}
