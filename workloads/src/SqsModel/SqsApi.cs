using System.Collections.Concurrent;
using System.Net;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Workloads.Mixes.Collisions;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Services;

namespace Elastickv.Jepsen.Workloads.SqsModel;

/// <summary>
/// Sends SQS requests to one node. A request gives a queue name as its <c>QueueUrl</c>, and the queue is created on
/// first use.
/// </summary>
/// <param name="limit">The request timeout.</param>
/// <param name="urls">The URLs of the queues that any client has created, by name.</param>
internal sealed class SqsApi(IPEndPoint server, TimeSpan limit, ConcurrentDictionary<string, string> urls) : IServiceApi
{
    private const string Url = "QueueUrl";

    private readonly JsonEndpoint _endpoint = new(server, RequestTable.Sqs, limit);

    /// <summary>Returns the objects in a JSON array, or none if the node is not an array.</summary>
    public static IEnumerable<JsonObject> Objects(JsonNode? list) => (list as JsonArray ?? []).OfType<JsonObject>();

    public static Request DefineQueue(string queue) => new("CreateQueue", new JsonObject
    {
        ["QueueName"] = $"{queue}.fifo",
        ["Attributes"] = new JsonObject { ["FifoQueue"] = "true" },
    });

    public Task<ServiceAnswer> CreateQueueAsync(string queue, CancellationToken cancellationToken) =>
        CreateQueueAsync(queue, DefineQueue(queue), isRead: true, cancellationToken);

    public async Task<ServiceAnswer> AskAsync(Request request, bool isRead, CancellationToken cancellationToken)
    {
        var parameters = request.ParseJson();
        if (parameters["QueueName"] is { } name)
            return await CreateQueueAsync($"{name}", request, isRead, cancellationToken);
        var queue = $"{parameters[Url]}";
        if (!urls.ContainsKey(queue) && await CreateQueueAsync(queue, cancellationToken) is { Reply: null } failed)
            return failed with { Type = OperationType.Fail };
        parameters[Url] = urls[queue];
        var takesReceipt = parameters.ContainsKey("ReceiptHandle");
        var answer = await _endpoint.AskAsync(
            new Request(request.Operation, parameters),
            isRead,
            error => (takesReceipt && IsAboutReceipt(error.ErrorCode))
                || (CollisionSubject.IsLifecycle(queue) && IsAboutQueue(error.ErrorCode)),
            cancellationToken);

        // The history has one outcome for a batch, so an entry whose own outcome is unknown leaves it all unknown.
        return Objects(answer.Reply?["Failed"]).FirstOrDefault(entry => !IsAboutReceipt($"{entry["Code"]}")) is { } open
            ? new ServiceAnswer(OperationType.Info, Reply: null, $"{open["Code"]}: {open["Message"]}")
            : answer;
    }

    private async Task<ServiceAnswer> CreateQueueAsync(
        string queue, Request request, bool isRead, CancellationToken cancellationToken)
    {
        var create = request with { Operation = "CreateQueue" };
        var answer = await _endpoint.AskAsync(create, isRead, _ => false, cancellationToken);
        if (answer.Reply is not null)
            urls[queue] = $"{answer.Reply[Url]}";
        return answer;
    }

    private static bool IsAboutQueue(string code) =>
        code.Split('.')[^1] is "QueueDoesNotExist" or "NonExistentQueue" or "PurgeQueueInProgress";

    private static bool IsAboutReceipt(string code) => code.Split('.')[^1]
        is "ReceiptHandleIsInvalid" or "InvalidReceiptHandle" or "MessageNotInflight" or "InvalidParameterValue";
}
