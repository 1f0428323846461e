using System.Text.Json.Nodes;

namespace Elastickv.Jepsen.Checker.Consistency.Services.Sqs;

/// <summary>
/// Reads the entries of an SQS batch request and their results. A non-batch request counts as one entry.
/// </summary>
internal static class SqsEntries
{
    private const int MaxBatch = 10, MaxTimeout = 43_200, MaxDelay = 900, MaxWait = 20, MaxId = 128;

    public static IEnumerable<JsonObject> All(ServiceExchange exchange) =>
        exchange.Request["Entries"]?.Elements().Select(entry => entry.Members()) ?? [exchange.Request];

    public static IEnumerable<JsonObject> Accepted(ServiceExchange exchange) =>
        All(exchange).Where(entry => !IsRefused(exchange, entry));

    public static IEnumerable<JsonObject> Received(ServiceExchange exchange) =>
        exchange.Reply?["Messages"]?.Elements().Select(message => message.Members()) ?? [];

    public static bool IsRefused(ServiceExchange exchange, JsonObject entry) =>
        exchange.IsRefused || FindResult(exchange, "Failed", entry) is not null;

    public static string? IdOf(ServiceExchange exchange, JsonObject entry) =>
        (string?)(FindResult(exchange, "Successful", entry) ?? exchange.Reply)?["MessageId"];

    /// <summary>Checks whether an entry fails SQS's parameter validation.</summary>
    public static bool IsInvalid(ServiceExchange exchange, JsonObject entry) =>
        (int?)entry["VisibilityTimeout"] is < 0 or > MaxTimeout
        || (int?)entry["DelaySeconds"] is < 0 or > MaxDelay
        || (int?)entry["WaitTimeSeconds"] is < 0 or > MaxWait
        || (int?)entry["MaxNumberOfMessages"] is < 1 or > MaxBatch
        || (string?)entry["MessageBody"] is { Length: 0 }
        || (string?)entry["MessageGroupId"] is { Length: 0 or > MaxId }
        || (string?)entry["MessageDeduplicationId"] is { Length: > MaxId }
        || (exchange.Request["Entries"] is JsonArray batch && (batch.Count > MaxBatch
            || batch.DistinctBy(one => $"{one?["Id"]}", StringComparer.Ordinal).Count() < batch.Count));

    private static JsonNode? FindResult(ServiceExchange exchange, string list, JsonObject entry) =>
        exchange.Reply?[list]?.Elements().FirstOrDefault(one => JsonNode.DeepEquals(one.Members()["Id"], entry["Id"]));
}
