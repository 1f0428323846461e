using System.Text.Json.Nodes;
using Elastickv.Node.AwsJson;
using Elastickv.Node.Dynamo.Operations;

namespace Elastickv.Node.Dynamo;

/// <summary>
/// The DynamoDB protocol served on <c>--dynamoAddress</c>. Both profiles replicate the same commands.
/// </summary>
internal static class DynamoProtocol
{
    private const int ConflictAttempts = 128;

    public static JsonProtocol<RequestBody> Requests { get; } = Create(
        new JsonDialect("com.amazonaws.dynamodb.v20120810#"));

    public static JsonProtocol<RequestBody> Upstream { get; } = Create(new UpstreamDynamoDialect());

    private static JsonProtocol<RequestBody> Create(JsonDialect dialect) =>
        new(
            "dynamo",
            members => new RequestBody(members),
            OperationTable.Reads,
            OperationTable.Writes,
            (WrittenItems, ConflictAttempts))
        {
            Target = "DynamoDB_20120810.",
            Dialect = dialect,
        };

    /// <summary>Returns the conflict keys of the items that a request addresses by <c>Key</c>.</summary>
    private static IEnumerable<string> WrittenItems(JsonObject request)
    {
        IEnumerable<JsonObject> writes = request["TransactItems"] is JsonArray items
            ? items.OfType<JsonObject>().SelectMany(item => item.Select(action => action.Value)).OfType<JsonObject>()
            : [request];
        return writes.Where(write => write["Key"] is not null)
            .Select(write => $"!ddb|{write["TableName"]}|{write["Key"]!.ToJsonString()}");
    }
}
