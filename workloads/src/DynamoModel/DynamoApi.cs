using System.Net;
using System.Text.Json.Nodes;
using Amazon.Runtime;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Workloads.Mixes.Collisions;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Services;

namespace Elastickv.Jepsen.Workloads.DynamoModel;

/// <summary>Sends JSON requests to one node's DynamoDB endpoint.</summary>
internal sealed class DynamoApi(IPEndPoint server, TimeSpan limit) : IServiceApi
{
    public const string Table = "jepsen-model";

    private const string Definition = $$"""
        {
          "TableName": "{{Table}}",
          "BillingMode": "PAY_PER_REQUEST",
          "KeySchema": [{ "AttributeName": "pk", "KeyType": "HASH" }, { "AttributeName": "sk", "KeyType": "RANGE" }],
          "AttributeDefinitions": [
            { "AttributeName": "pk", "AttributeType": "S" }, { "AttributeName": "sk", "AttributeType": "N" }
          ]
        }
        """;

    /// <summary>
    /// Keywords that identify a genuine validation error. elastickv also returns ValidationException for a missing
    /// leader, a locked key or a failed decryption.
    /// </summary>
    private static readonly string[] ValidationWords =
        ["attribute", "expression", "operand", "document path", "parameter", "multiple operations", "duplicate"];

    private static readonly Paging Pages = new("Limit", "ExclusiveStartKey", "LastEvaluatedKey", "Items");

    private readonly JsonEndpoint _endpoint = new(server, RequestTable.Dynamo, limit);

    public static Request Creation => new("CreateTable", JsonNode.Parse(Definition)!.AsObject());

    /// <summary>Creates the table, unless it exists.</summary>
    public Task<ServiceAnswer> CreateTableAsync(CancellationToken cancellationToken) =>
        CreateTableAsync(Creation, cancellationToken);

    public Task<ServiceAnswer> CreateTableAsync(Request request, CancellationToken cancellationToken) =>
        _endpoint.AskAsync(
            request, isRead: false, error => error.ErrorCode == "ResourceInUseException", cancellationToken);

    /// <summary>
    /// Sends a request, following pagination. A batch with unprocessed items is indeterminate, because elastickv
    /// reports entries that way after any error.
    /// </summary>
    public async Task<ServiceAnswer> AskAsync(Request request, bool isRead, CancellationToken cancellationToken)
    {
        var mayBeMissing = CollisionSubject.IsLifecycle((string?)request.ParseJson()["TableName"]);
        Predicate<AmazonServiceException> isReply = error => IsReply(error)
            || (mayBeMissing && error.ErrorCode is "ResourceNotFoundException" or "ResourceInUseException");
        var answer =
            await Pages.AskAsync(request, page => _endpoint.AskAsync(page, isRead, isReply, cancellationToken));
        return answer.Reply?["UnprocessedItems"] is JsonObject { Count: > 0 }
            ? new ServiceAnswer(OperationType.Info, Reply: null, "UnprocessedItems: an entry failed or timed out")
            {
                Failure = Failure.TimedOut,
            }
            : answer;
    }

    /// <summary>
    /// Checks whether an error is a result that the model can verify, such as a failed condition, rather than a
    /// conflict or outage.
    /// </summary>
    internal static bool IsReply(AmazonServiceException error) => error.ErrorCode switch
    {
        "ConditionalCheckFailedException" or "IdempotentParameterMismatchException" => true,
        "ValidationException" =>
            Array.Exists(ValidationWords, word => error.Message.Contains(word, StringComparison.OrdinalIgnoreCase)),
        "TransactionCanceledException" => error.Message.Contains("conditional", StringComparison.OrdinalIgnoreCase)
            || error.Message.Contains("ValidationError", StringComparison.Ordinal),
        _ => false,
    };
}
