using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Redis;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.S3;
using Elastickv.Jepsen.Workloads.Services;

namespace Elastickv.Jepsen.Workloads.KeyParts;

/// <summary>Writes a unique marker into a row key (see <see cref="KeyPart"/>), with a constant value.</summary>
/// <param name="queueUrl">The queue's URL, once it is known.</param>
internal sealed class KeyPartClient(INode node, TimeSpan limit, string? queueUrl) : IClient
{
    private const string Table = "key-parts", Queue = "key-parts.fifo", Value = "1";

    private readonly IRedisClient _redis = RedisClients.Create(ClientKind.Raw, node.Redis, TimeProvider.System);
    private readonly JsonEndpoint _dynamo = new(node.Dynamo, RequestTable.Dynamo, limit);
    private readonly JsonEndpoint _sqs = new(node.Sqs, RequestTable.Sqs, limit);
    private readonly Lazy<ObjectBucket> _bucket = new(() => new ObjectBucket(node.S3, limit));

    public bool IsUsable => !_redis.IsLost;

    /// <summary>Creates the table, the bucket and the queue. Returns the queue's URL, or else the error.</summary>
    public async Task<(string? QueueUrl, string? Error)> CreateAsync(CancellationToken cancellationToken)
    {
        var table = await SendAsync(_dynamo, "CreateTable", $$"""
            {"TableName":"{{Table}}","BillingMode":"PAY_PER_REQUEST","KeySchema":[{"AttributeName":"k","KeyType":"HASH"}],
            "AttributeDefinitions":[{"AttributeName":"k","AttributeType":"S"}]}
            """, cancellationToken);
        var bucket = await _bucket.Value.CreateAsync(cancellationToken);
        var queue = await SendAsync(
            _sqs, "CreateQueue", $$"""{"QueueName":"{{Queue}}","Attributes":{"FifoQueue":"true"} }""", cancellationToken);
        return ((string?)queue.Reply?["QueueUrl"], table.Error ?? bucket.Error ?? queue.Error);
    }

    public async Task<Completion> InvokeAsync(Invocation invocation, CancellationToken cancellationToken)
    {
        var (command, marker) = (KeyPart.Named(invocation.Value[0].Text).Command, invocation.Value[1].Text!);
        var key = $"{invocation.Key}.{command}";
        var sent = command switch
        {
            "SET" => await SendAsync(RespCommand.Of(command, $"{key}.{marker}", Value), cancellationToken),
            "SADD" => await SendAsync(RespCommand.Of(command, key, marker), cancellationToken),
            "ZADD" => await SendAsync(RespCommand.Of(command, key, Value, marker), cancellationToken),
            "HSET" => await SendAsync(RespCommand.Of(command, key, marker, Value), cancellationToken),
            "PutObject" => (await _bucket.Value.PutAsync($"~{marker}", Value, cancellationToken)).Complete(default),
            "PutItem" => (await SendAsync(
                _dynamo,
                command,
                $$"""{"TableName":"{{Table}}","Item":{"k":{"S":"{{marker}}"} } }""",
                cancellationToken)).Complete(default),
            _ => (await SendAsync(
                _sqs,
                command,
                $$"""{"QueueUrl":"{{queueUrl}}","MessageBody":"{{Value}}","MessageGroupId":"g","MessageDeduplicationId":"{{marker}}"}""",
                cancellationToken)).Complete(default),
        };

        // Nothing is read back, so it does not matter whether a write that failed took effect.
        return sent with { Type = sent.Error is null ? OperationType.Ok : OperationType.Info, Value = invocation.Value };
    }

    public async ValueTask DisposeAsync()
    {
        await _redis.DisposeAsync();
        if (_bucket.IsValueCreated)
            await _bucket.Value.DisposeAsync();
    }

    private static Task<ServiceAnswer> SendAsync(
        JsonEndpoint endpoint, string operation, string body, CancellationToken cancellationToken) =>
        endpoint.AskAsync(
            new Request(operation, JsonNode.Parse(body)!.AsObject()),
            isRead: false,
            refusal => refusal.ErrorCode == "ResourceInUseException",
            cancellationToken);

    private async Task<Completion> SendAsync(RespCommand command, CancellationToken cancellationToken) =>
        RedisOutcome.Of(await _redis.ExchangeAsync(command, limit, cancellationToken), RedisAccess.Write)
            .Complete(default);
}
