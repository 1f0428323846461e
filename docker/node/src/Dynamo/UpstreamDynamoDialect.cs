using System.Text.Json.Nodes;
using Elastickv.Node.AwsJson;

namespace Elastickv.Node.Dynamo;

/// <summary>How the real elastickv words its DynamoDB responses.</summary>
internal sealed class UpstreamDynamoDialect() : UpstreamJsonDialect("InternalServerError", "InternalServerError")
{
    private const string Validation = "ValidationException";

    public override JsonReply Done(string operation, ReadOnlyMemory<byte> answer)
    {
        ReadOnlyMemory<byte> shortened = operation switch
        {
            "CreateTable" or "DeleteTable" =>
                Without(answer, "TableDescription", "CreationDateTime", "KeySchema", "AttributeDefinitions"),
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
        _ => (type, message),
    };

    private static ReadOnlyMemory<byte> Without(
        ReadOnlyMemory<byte> answer, string table, params ReadOnlySpan<string> members)
    {
        JsonObject body = Json.Parse(answer.Span);
        foreach (string member in members)
            body[table]!.AsObject().Remove(member);

        return Json.Bytes(body);
    }
}
