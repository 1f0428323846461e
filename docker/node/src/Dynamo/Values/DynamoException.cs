using System.Text.Json.Nodes;
using Elastickv.Node.AwsJson;

namespace Elastickv.Node.Dynamo.Values;

/// <summary>A DynamoDB error for a rejected request that changed nothing.</summary>
/// <param name="type">The namespaced error name for <c>__type</c>.</param>
internal sealed class DynamoException(string type, string message) : AwsException(type, message)
{
    private const string Model = "com.amazonaws.dynamodb.v20120810#";

    /// <summary>One reason per operation of a cancelled transaction; null for other errors.</summary>
    public JsonArray? CancellationReasons { get; private init; }

    public override JsonObject ToJson()
    {
        JsonObject body = base.ToJson();
        if (CancellationReasons is not null)
            body[nameof(CancellationReasons)] = CancellationReasons.DeepClone();
        return body;
    }

    public static DynamoException Validation(string message) => new("com.amazon.coral.validate#ValidationException", message);

    public static DynamoException NoTable(string name) => new(Model + "ResourceNotFoundException", $"Requested resource not found: Table: {name} not found");

    public static DynamoException TableExists(string name) => new(Model + "ResourceInUseException", $"Table already exists: {name}");

    public static DynamoException ConditionFailed() => new(Model + "ConditionalCheckFailedException", "The conditional request failed");

    public static DynamoException TokenReused() =>
        new(Model + "IdempotentParameterMismatchException", "The request uses the same client token as a previous, but non-identical request.");

    public static DynamoException Canceled(JsonArray reasons) => new(
        Model + "TransactionCanceledException",
        $"Transaction cancelled, please refer cancellation reasons for specific reasons [{string.Join(", ", reasons.Select(reason => reason!["Code"]))}]")
    {
        CancellationReasons = reasons,
    };
}
