using System.Collections.Concurrent;
using System.Globalization;
using System.Net;
using System.Security.Cryptography;
using System.Text;
using Amazon.SQS;
using Amazon.SQS.Model;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Workloads.Aws;

namespace Elastickv.Jepsen.Workloads.Sqs;

/// <summary>Accesses one node's queues through the AWS SDK, with retries disabled.</summary>
/// <param name="limit">The request timeout.</param>
/// <param name="addresses">The URLs of the queues that any client has created, by name.</param>
internal sealed class MessageQueues(IPEndPoint server, TimeSpan limit, ConcurrentDictionary<string, string> addresses) : IMessageQueues
{
    private readonly AmazonSQSClient _client = AwsClients.Create((credentials, config) => new AmazonSQSClient(credentials, config), new AmazonSQSConfig(), server, limit);

    /// <summary>Always true, because each request obtains its own connection.</summary>
    public bool IsUsable => true;

    internal bool IsPartitioned { get; init; }

    internal static Dictionary<string, string> CreateAttributes(bool isPartitioned)
    {
        var attributes = new Dictionary<string, string>(StringComparer.Ordinal) { ["FifoQueue"] = "true" };
        if (isPartitioned)
        {
            attributes["PartitionCount"] = "4";
            attributes["FifoThroughputLimit"] = "perMessageGroupId";
            attributes["DeduplicationScope"] = "messageGroup";
        }

        return attributes;
    }

    /// <summary>Creates a FIFO queue if it does not exist, and records its URL.</summary>
    public Task<MessageAnswer> CreateAsync(string queue, CancellationToken cancellationToken) => AskAsync(isRead: true, async stop =>
    {
        var attributes = CreateAttributes(IsPartitioned);
        return addresses[queue] = (await _client.CreateQueueAsync(new CreateQueueRequest { QueueName = $"{queue}.fifo", Attributes = attributes }, stop)).QueueUrl;
    }, cancellationToken);

    public Task<MessageAnswer> SendAsync(string queue, string group, string body, CancellationToken cancellationToken) => CallQueueAsync(queue, isRead: false, async (address, stop) =>
    {
        await _client.SendMessageAsync(new SendMessageRequest { QueueUrl = address, MessageBody = body, MessageGroupId = group, MessageDeduplicationId = ComputeDeduplicationId(body) }, stop);
        return null;
    }, cancellationToken);

    public async Task<MessageAnswer> ReceiveAsync(string queue, CancellationToken cancellationToken)
    {
        Message? message = null;
        // A receive counts as a read: a message is redelivered if the response is lost.
        var answer = await CallQueueAsync(queue, isRead: true, async (address, stop) =>
        {
            var received = await _client.ReceiveMessageAsync(
                new ReceiveMessageRequest
                {
                    QueueUrl = address,
                    MaxNumberOfMessages = 1,
                    VisibilityTimeout = (int)MessageVisibility.Promised.TotalSeconds,
                },
                stop);
            message = received.Messages?.FirstOrDefault();
            return message?.Body;
        }, cancellationToken);
        return answer.IsOk ? answer with { Receipt = message?.ReceiptHandle } : answer with { Type = OperationType.Fail };
    }

    public Task<MessageAnswer> DeleteAsync(string queue, string receipt, CancellationToken cancellationToken) => CallQueueAsync(queue, isRead: false, async (address, stop) =>
    {
        await _client.DeleteMessageAsync(address, receipt, stop);
        return null;
    }, cancellationToken);

    public Task<MessageAnswer> CountAsync(string queue, CancellationToken cancellationToken) => CallQueueAsync(queue, isRead: true, async (address, stop) =>
    {
        var found = await _client.GetQueueAttributesAsync(new GetQueueAttributesRequest { QueueUrl = address, AttributeNames = [QueueAttributeName.All] }, stop);
        var count = found.ApproximateNumberOfMessages + found.ApproximateNumberOfMessagesNotVisible
            + found.ApproximateNumberOfMessagesDelayed;
        return count > 0 ? string.Create(CultureInfo.InvariantCulture, $"{count}") : null;
    }, cancellationToken);

    public ValueTask DisposeAsync()
    {
        _client.Dispose();
        return ValueTask.CompletedTask;
    }

    /// <summary>
    /// Hashes a body into a deduplication ID, as SQS's content-based deduplication does. The ID is stored in an
    /// unencrypted key, so it must not contain the body.
    /// </summary>
    private static string ComputeDeduplicationId(string body) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(body)));

    /// <summary>Sends a request to a queue, first creating the queue if necessary.</summary>
    private async Task<MessageAnswer> CallQueueAsync(string queue, bool isRead, Func<string, CancellationToken, Task<string?>> ask, CancellationToken cancellationToken)
    {
        if (!addresses.ContainsKey(queue) && await CreateAsync(queue, cancellationToken) is { Type: not OperationType.Ok } failed)
            return failed with { Type = OperationType.Fail };
        return await AskAsync(isRead, stop => ask(addresses[queue], stop), cancellationToken);
    }

    private Task<MessageAnswer> AskAsync(bool isRead, Func<CancellationToken, Task<string?>> ask, CancellationToken cancellationToken) => AwsCall.SendAsync(
        limit,
        async stop => new MessageAnswer(OperationType.Ok, null, await ask(stop)),
        error => new MessageAnswer(JsonOutcome.Of(error, isRead), AwsCall.Describe(error), null)
        {
            Failure = AwsCall.Classify(error),
        },
        cancellationToken);
}
