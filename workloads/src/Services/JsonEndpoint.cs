using System.Net;
using System.Text;
using System.Text.Json.Nodes;
using Amazon.Runtime;
using Elastickv.Jepsen.Checker.Consistency.Services;
using Elastickv.Jepsen.Workloads.Aws;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Workloads.Services;

/// <summary>
/// A client for the JSON protocol of DynamoDB and SQS. It avoids the SDK's object model, because the models check raw
/// JSON.
/// </summary>
/// <param name="protocol"><see cref="RequestTable.Dynamo"/> or <see cref="RequestTable.Sqs"/>.</param>
/// <param name="limit">The request timeout.</param>
internal sealed class JsonEndpoint(IPEndPoint server, string protocol, TimeSpan limit)
{
    /// <param name="isReply">
    /// Selects the errors that the model checks: those caused by the data and not by cluster health.
    /// </param>
    public Task<ServiceAnswer> AskAsync(
        Request request,
        bool isRead,
        Predicate<AmazonServiceException> isReply,
        CancellationToken cancellationToken) => AwsCall.SendAsync(
        limit,
        async stop => ServiceAnswer.Ok(await PostAsync(request, stop)),
        error => error is AmazonServiceException refusal && JsonOutcome.MayBeRefusal(refusal) && isReply(refusal)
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
