using System.Net;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Amazon.Runtime;
using Elastickv.Jepsen.Checker.Consistency.Services;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Workloads.Aws;

namespace Elastickv.Jepsen.Workloads.Services;

/// <summary>
/// The JSON protocol of DynamoDB and SQS. The models compare requests and replies as JSON, so this does without the
/// SDK's object model.
/// </summary>
/// <param name="server">Where the node speaks it.</param>
/// <param name="target">What precedes an operation's name in <c>X-Amz-Target</c>.</param>
/// <param name="limit">How long it waits for an answer.</param>
internal sealed class JsonEndpoint(IPEndPoint server, string target, TimeSpan limit)
{
    /// <param name="request">What to send.</param>
    /// <param name="isRead">Whether it changes nothing.</param>
    /// <param name="isReply">Whether an error follows from the data, and not from the state of the cluster.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    public Task<ServiceAnswer> AskAsync(
        ServiceRequest request,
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

    private static JsonObject? Parse(string text)
    {
        try
        {
            return JsonNode.Parse(text, documentOptions: new() { AllowDuplicateProperties = false }) as JsonObject;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private async Task<JsonObject> PostAsync(ServiceRequest request, CancellationToken cancellationToken)
    {
        using var message = new HttpRequestMessage(HttpMethod.Post, new Uri($"http://{server}/"));
        message.Headers.Add("X-Amz-Target", $"{target}.{request.Operation}");
        message.Content = new StringContent(
            ServiceHistory.Format(request.Body).Text!, Encoding.UTF8, "application/x-amz-json-1.0");
        using var response = await DirectHttp.Client.SendAsync(message, cancellationToken);
        var body = Parse(await response.Content.ReadAsStringAsync(cancellationToken));
        if (response.IsSuccessStatusCode)
            return body ?? throw new IOException("the response is not a JSON object");
        throw new AmazonServiceException($"{body?["message"] ?? body?["Message"]}")
        {
            StatusCode = response.StatusCode,
            ErrorCode = $"{body?["__type"]}".Split('#')[^1],
        };
    }
}
