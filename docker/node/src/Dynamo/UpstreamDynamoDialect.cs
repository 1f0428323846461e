using System.Text.Json.Nodes;
using Elastickv.Node.AwsJson;

namespace Elastickv.Node.Dynamo;

internal sealed class UpstreamDynamoDialect() : UpstreamJsonDialect("Service unavailable", "InternalServerError")
{
    private const string Validation = "ValidationException";

    private static readonly string[] Definition =
        ["CreationDateTime", "KeySchema", "AttributeDefinitions", "GlobalSecondaryIndexes"];

    /// <summary>Maps fragments of this node's error messages to upstream's messages.</summary>
    private static readonly (string Ours, string Theirs)[] Messages =
    [
        ("ConditionalCheckFailed", "conditional check failed"),
        ("Query condition missed", "unsupported key condition"),
        ("Missing the key", "missing hash key attribute"),
        ("Type mismatch for key", "unsupported key attribute type"),
        ("Limit must be", "invalid Limit"),
        ("operand type: NULL", "invalid number attribute"),
    ];

    public override JsonReply Done(string operation, ReadOnlyMemory<byte> answer)
    {
        ReadOnlyMemory<byte> shortened = operation switch
        {
            "CreateTable" or "DeleteTable" => Without(answer, "TableDescription", Definition),
            "DescribeTable" => Without(answer, "Table", "CreationDateTime"),
            _ => answer,
        };
        return base.Done(operation, shortened);
    }

    protected override (string Type, string Message) Reword(string type, string message) => type switch
    {
        "ResourceNotFoundException" => (type, "table not found"),
        "ResourceInUseException" => (type, "table already exists"),
        "UnknownOperationException" => (Validation, "unsupported operation"),
        "SerializationException" => (Validation, message),
        _ =>
            (type, Array.Find(Messages, one => message.Contains(one.Ours, StringComparison.Ordinal)).Theirs ?? message),
    };

    private static ReadOnlyMemory<byte> Without(
        ReadOnlyMemory<byte> answer, string table, params ReadOnlySpan<string> members)
    {
        JsonObject body = Json.Parse(answer.Span);
        foreach (string member in members)
            body[table]!.AsObject().Remove(member);

        if (body[table]!["AttributeDefinitions"] is JsonArray attributes)
        {
            body[table]!["AttributeDefinitions"] = new JsonArray(
                [.. attributes.Select(one => one!.DeepClone())
                    .OrderBy(one => $"{one["AttributeName"]}", StringComparer.Ordinal)]);
        }

        return Json.Bytes(body);
    }
}
