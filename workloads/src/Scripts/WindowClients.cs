using System.Collections.Immutable;
using System.Net;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Causes.NodeErrors;
using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Redis;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Tampering;
using Elastickv.Proto;
using Google.Protobuf;

namespace Elastickv.Jepsen.Workloads.Scripts;

/// <summary>Sends one <see cref="ClientWrite"/> in each protocol to each node, and reads them back.</summary>
internal sealed partial class WindowClients(StepContext step)
{
    /// <summary>The bearer token of the service through which elastickv's nodes exchange blobs.</summary>
    public const string BlobToken = "the-token-of-a-test-cluster-only";

    private const int MaxEmptyReceives = 5;
    private const string Table = "window", BlobService = "S3BlobFetch";

    private static readonly ImmutableArray<string> Protocols =
        [ClientWrite.Raw, ClientWrite.Redis, ClientWrite.Dynamo, ClientWrite.Sqs, ClientWrite.S3, ClientWrite.Blob];

    [GeneratedRegex("""(?<="__type":"|<Code>)[^"<]*""", RegexOptions.None, 60_000)]
    private static partial Regex ErrorCode { get; }

    /// <summary>Creates the table, the queues and the buckets, and returns the writes.</summary>
    public async Task<List<ClientWrite>> PrepareAsync()
    {
        List<ClientWrite> writes =
            [.. step.Nodes.SelectMany((_, at) => Protocols.Select(one => new ClientWrite(one, at, step.Life.Depth)))];
        await CallAsync(step.Leader, RequestTable.Dynamo, "CreateTable", step.Timeout, new()
        {
            ["TableName"] = Table,
            ["KeySchema"] = JsonNode.Parse("""[{"AttributeName":"k","KeyType":"HASH"}]"""),
            ["AttributeDefinitions"] = JsonNode.Parse("""[{"AttributeName":"k","AttributeType":"S"}]"""),
        });
        foreach (var name in writes.Where(write => write.Protocol == ClientWrite.Sqs).Select(write => write.Name))
        {
            await CallAsync(step.Leader, RequestTable.Sqs, "CreateQueue", step.Timeout, new() { ["QueueName"] = name });
            await CallAsync(step.Leader, RequestTable.S3, "CreateBucket", step.Timeout, new() { ["Bucket"] = name });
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
            ClientWrite.Raw => CallAsync(node, "RawKV", write.Protocol, put.ToByteArray(), timeout),
            ClientWrite.Blob => CallAsync(node, BlobService, write.Protocol, Protobuf.Encode(
                SHA256.HashData(write.Bytes), write.Bytes, 1UL, 1000UL), timeout),
            ClientWrite.Redis => CallAsync(node, RespCommand.Of("SET", name, write.Value), timeout),
            ClientWrite.Dynamo => CallAsync(node, RequestTable.Dynamo, write.Protocol, timeout, new()
            {
                ["TableName"] = Table,
                ["Item"] = new JsonObject { ["k"] = FormatText(name), ["v"] = FormatText(write.Value) },
            }),
            ClientWrite.Sqs => CallAsync(node, RequestTable.Sqs, write.Protocol, timeout, new()
            {
                ["QueueUrl"] = $"http://{node.Node.Sqs}/{name}",
                ["MessageBody"] = write.Value,
            }),
            _ => CallAsync(node, RequestTable.S3, write.Protocol, timeout, new()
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
            ClientWrite.Raw =>
                CallAsync(node, "RawKV", "RawGet", Protobuf.Encode(Encoding.UTF8.GetBytes(write.Name)), timeout),
            ClientWrite.Blob => CallAsync(
                step.Nodes[write.Node], BlobService, "FetchChunkBlob",
                Protobuf.Encode(SHA256.HashData(write.Bytes)), timeout),
            ClientWrite.Redis => CallAsync(node, RespCommand.Of("GET", write.Name), timeout),
            ClientWrite.Dynamo => CallAsync(node, RequestTable.Dynamo, "GetItem", timeout, new()
            {
                ["TableName"] = Table,
                ["Key"] = new JsonObject { ["k"] = FormatText(write.Name) },
            }),
            ClientWrite.Sqs => CallAsync(node, RequestTable.Sqs, "ReceiveMessage", timeout, new()
            {
                ["QueueUrl"] = $"http://{node.Node.Sqs}/{write.Name}",
                ["VisibilityTimeout"] = 0,
            }),
            _ => CallAsync(node, RequestTable.S3, "GetObject", timeout, new()
            {
                ["Bucket"] = write.Name,
                ["Key"] = write.Name,
            }),
        };

    private async Task<(string Answer, string Body)> CallAsync(
        ScriptedNode node, RespCommand command, TimeSpan timeout) =>
        await node.SendAsync([command], timeout, step.Stop) is [var reply]
            ? (reply.IsError ? ErrorSignature.Of(reply.Text ?? "") : LifeOutcome.Accepted, reply.Text ?? "")
            : (StepContext.NoAnswer, "");

    private async Task<(string Answer, string Body)> CallAsync(
        ScriptedNode node, string service, string method, byte[] request, TimeSpan timeout)
    {
        var token = service == BlobService ? BlobToken : null;
        var call = node.Ports[0].CallRawAsync(service, method, request, timeout, step.Stop, token);
        var answer = await StepContext.AnswerAsync(call);
        return (answer, answer == LifeOutcome.Accepted ? Encoding.Latin1.GetString(await call) : "");
    }

    private async Task<(string Answer, string Body)> CallAsync(
        ScriptedNode node, string protocol, string operation, TimeSpan timeout, JsonObject arguments)
    {
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(step.Stop);
        deadline.CancelAfter(timeout);
        var call = HttpCall.Create(protocol, new(operation, arguments));
        try
        {
            using var reply = await call.SendAsync(RequestSender.FindPort(node.Node, protocol), deadline.Token);
            var (status, body) = (reply.Response.StatusCode, Encoding.UTF8.GetString(reply.Body));
            var error = $"{(int)status} {ErrorCode.Match(body)}";
            return (status == HttpStatusCode.OK ? LifeOutcome.Accepted : error, body);
        }
        catch (HttpRequestException error) when (error.HttpRequestError == HttpRequestError.ConnectionError)
        {
            return ("the port is closed", "");
        }
        catch (Exception error) when (error is HttpRequestException or OperationCanceledException)
        {
            step.Stop.ThrowIfCancellationRequested();
            return (StepContext.NoAnswer, "");
        }
    }
}
