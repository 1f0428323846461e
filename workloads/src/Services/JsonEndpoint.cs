using System.Net;
using System.Text;
using System.Text.Json.Nodes;
using Amazon.Runtime;
using Elastickv.Jepsen.Checker.Consistency.Services;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Workloads.Aws;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Workloads.Services;

/// <summary>
/// The JSON protocol of DynamoDB and SQS. The models compare requests and replies as JSON, so this does without the
/// SDK's object model.
/// </summary>
/// <param name="server">Where the node speaks it.</param>
/// <param name="protocol"><see cref="RequestTable.Dynamo"/> or <see cref="RequestTable.Sqs"/>.</param>
/// <param name="limit">How long it waits for an answer.</param>
internal sealed class JsonEndpoint(IPEndPoint server, string protocol, TimeSpan limit)
{
    /// <param name="request">What to send.</param>
    /// <param name="isRead">Whether it changes nothing.</param>
    /// <param name="isReply">Whether an error follows from the data, and not from the state of the cluster.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    public Task<ServiceAnswer> AskAsync(
        Request request,
        bool isRead,
        Predicate<AmazonServiceException> isReply,
        CancellationToken cancellationToken) => AwsCall.AskAsync(
        limit,
        async stop => ServiceAnswer.Ok(await PostAsync(request, stop)),
        error => error is AmazonServiceException refusal
            && JsonOutcome.Of(error, isRead: false) == OperationType.Fail
            && isReply(refusal)
                ? ServiceAnswer.Ok(ServiceHistory.Error(refusal.ErrorCode))
                : ServiceAnswer.Failed(JsonOutcome.Of(error, isRead), error),
        cancellationToken);

    private async Task<JsonObject> PostAsync(Request request, CancellationToken cancellationToken)
    {
        var call = HttpCall.CreateJson(protocol, request, $"{HttpCall.JsonType}; charset=utf-8");
        using var answer = await call.SendAsync(server, cancellationToken);
        var body = ReplyJson.Parse(Encoding.UTF8.GetString(answer.Body)) as JsonObject;
        if (answer.Response.IsSuccessStatusCode)
            return body ?? throw new IOException("the response is not a JSON object");
        throw new AmazonServiceException($"{body?["message"] ?? body?["Message"]}")
        {
            StatusCode = answer.Response.StatusCode,
            ErrorCode = $"{body?["__type"]}".Split('#')[^1],
        };
    }
}
