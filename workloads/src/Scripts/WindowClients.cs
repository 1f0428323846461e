using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Redis;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Tampering;
using Elastickv.Proto;
using Google.Protobuf;

namespace Elastickv.Jepsen.Workloads.Scripts;

/// <summary>Sends one <see cref="ClientWrite"/> in each protocol to each node, and reads them back.</summary>
internal sealed class WindowClients(StepContext step)
{
    /// <summary>The bearer token of the service through which elastickv's nodes exchange blobs.</summary>
    public const string BlobToken = "the-token-of-a-test-cluster-only";
    public const string BlobService = "S3BlobFetch";

    private const int MaxEmptyReceives = 5;
    private const string Table = "window";

    private static readonly ImmutableArray<string> Protocols =
        [ClientWrite.Raw, ClientWrite.Redis, ClientWrite.Dynamo, ClientWrite.Sqs, ClientWrite.S3, ClientWrite.Blob];

    private readonly ClientCalls _calls = new(step);

    /// <summary>Creates the table, the queues and the buckets, and returns the writes.</summary>
    public async Task<List<ClientWrite>> PrepareAsync()
    {
        List<ClientWrite> writes =
            [.. step.Nodes.SelectMany((_, at) => Protocols.Select(one => new ClientWrite(one, at, step.Life.Depth)))];
        await _calls.CallAsync(step.Leader, RequestTable.Dynamo, "CreateTable", step.Timeout, new()
        {
            ["TableName"] = Table,
            ["KeySchema"] = JsonNode.Parse("""[{"AttributeName":"k","KeyType":"HASH"}]"""),
            ["AttributeDefinitions"] = JsonNode.Parse("""[{"AttributeName":"k","AttributeType":"S"}]"""),
        });
        foreach (var name in writes.Where(write => write.Protocol == ClientWrite.Sqs).Select(write => write.Name))
        {
            await _calls.CallAsync(
                step.Leader, RequestTable.Sqs, "CreateQueue", step.Timeout, new() { ["QueueName"] = name });
            await _calls.CallAsync(
                step.Leader, RequestTable.S3, "CreateBucket", step.Timeout, new() { ["Bucket"] = name });
        }

        return writes;
    }

    /// <summary>Returns <see cref="LifeOutcome.Accepted"/> or the error.</summary>
    public async Task<string> SendAsync(ClientWrite write, TimeSpan timeout)
    {
        var (node, name) = (step.Nodes[write.Node], write.Name);
        var put = new RawPutRequest { Key = ByteString.CopyFromUtf8(name), Value = ByteString.CopyFrom(write.Bytes) };
        var (answer, _) = await (write.Protocol switch
        {
            ClientWrite.Raw => _calls.CallAsync(node, "RawKV", write.Protocol, put.ToByteArray(), timeout),
            ClientWrite.Blob => _calls.CallAsync(node, BlobService, write.Protocol, Protobuf.Encode(
                SHA256.HashData(write.Bytes), write.Bytes, 1UL, 1000UL), timeout),
            ClientWrite.Redis => _calls.CallAsync(node, RespCommand.Of("SET", name, write.Value), timeout),
            ClientWrite.Dynamo => _calls.CallAsync(node, RequestTable.Dynamo, write.Protocol, timeout, new()
            {
                ["TableName"] = Table,
                ["Item"] = new JsonObject { ["k"] = FormatText(name), ["v"] = FormatText(write.Value) },
            }),
            ClientWrite.Sqs => _calls.CallAsync(node, RequestTable.Sqs, write.Protocol, timeout, new()
            {
                ["QueueUrl"] = $"http://{node.Node.Sqs}/{name}",
                ["MessageBody"] = write.Value,
            }),
            _ => _calls.CallAsync(node, RequestTable.S3, write.Protocol, timeout, new()
            {
                ["Bucket"] = name,
                ["Key"] = name,
                ["Body"] = write.Value,
            }),
        });
        return answer;
    }

    /// <summary>Reads each acknowledged write from the leader, or a blob from the node that has stored it.</summary>
    public async Task CheckAsync()
    {
        foreach (var write in step.State.ClientWrites.TakeWhile(_ => !step.IsStalled))
            await CheckAsync(write);
    }

    private static JsonObject FormatText(string text) => new() { ["S"] = text };

    private async Task CheckAsync(ClientWrite write)
    {
        var request = $"a read of the {write.Protocol}";
        for (int tried = 1, emptyReceives = 0; ; tried++)
        {
            var (answer, body) = await ReadAsync(write, step.Leader, step.Timeout);
            if (body.Contains(write.Value, StringComparison.Ordinal))
                return;
            var isEmpty = answer == LifeOutcome.Accepted;

            // SQS may return fewer messages than a queue holds.
            if (isEmpty && write.Protocol == ClientWrite.Sqs && ++emptyReceives < MaxEmptyReceives)
            {
                await step.SleepAsync(emptyReceives * LifeClient.RetryMilliseconds);
                continue;
            }

            step.Outcome.Evidence.AddFailure($"{request} {write.Name}", isEmpty ? "no value" : answer);
            if (isEmpty || answer.StartsWith("404", StringComparison.Ordinal))
                step.Outcome.Add(LifeOutcome.Violations, $"{LifeViolations.LostWrite}: {write.Protocol}");
            else if (await ReadFailure.PrepareRetryAsync(step, request, [new(answer, answer)], tried - emptyReceives))
                continue;
            return;
        }
    }

    private Task<(string Answer, string Body)> ReadAsync(ClientWrite write, ScriptedNode node, TimeSpan timeout) =>
        write.Protocol switch
        {
            ClientWrite.Raw => _calls.CallAsync(
                node, "RawKV", "RawGet", Protobuf.Encode(Encoding.UTF8.GetBytes(write.Name)), timeout),
            ClientWrite.Blob => _calls.CallAsync(
                step.Nodes[write.Node], BlobService, "FetchChunkBlob",
                Protobuf.Encode(SHA256.HashData(write.Bytes)), timeout),
            ClientWrite.Redis => _calls.CallAsync(node, RespCommand.Of("GET", write.Name), timeout),
            ClientWrite.Dynamo => _calls.CallAsync(node, RequestTable.Dynamo, "GetItem", timeout, new()
            {
                ["TableName"] = Table,
                ["Key"] = new JsonObject { ["k"] = FormatText(write.Name) },
            }),
            ClientWrite.Sqs => _calls.CallAsync(node, RequestTable.Sqs, "ReceiveMessage", timeout, new()
            {
                ["QueueUrl"] = $"http://{node.Node.Sqs}/{write.Name}",
                ["VisibilityTimeout"] = 0,
            }),
            _ => _calls.CallAsync(node, RequestTable.S3, "GetObject", timeout, new()
            {
                ["Bucket"] = write.Name,
                ["Key"] = write.Name,
            }),
        };
}
