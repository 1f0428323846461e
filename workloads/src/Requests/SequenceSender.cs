using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Workloads.Redis;

namespace Elastickv.Jepsen.Workloads.Requests;

/// <summary>Sends one sequence to one node, without retries.</summary>
internal sealed class SequenceSender(
    RequestSequence sequence, string space, IPEndPoint server, IPEndPoint grpc, TimeProvider time)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(15);

    /// <summary>elastickv orders the messages of one millisecond by their random ids.</summary>
    private static readonly TimeSpan MessageGap = TimeSpan.FromMilliseconds(2);

    private readonly ReplyFilter _filter = new(sequence.Table, space, $"{server}");

    /// <summary>Where Redis commands go instead of the server.</summary>
    public UnixDomainSocketEndPoint? UnixSocket { get; init; }

    /// <summary>Waits for replication. A follower of elastickv answers <c>EXISTS</c> from its own store.</summary>
    public Func<CancellationToken, Task> CatchUp { get; init; } = _ => Task.CompletedTask;

    /// <summary>Returns a reply for each request, up to the first that got none.</summary>
    public async Task<List<Reply>> SendAsync(CancellationToken stop)
    {
        await using var redis = new RespClient(server, time) { UnixSocket = UnixSocket };
        var replies = new List<Reply>();
        foreach (var rows in Request.Group(sequence.Requests))
        {
            var group = rows.ConvertAll(row => Placeholders.Fill(row, space, _filter.FindField));
            if (group[0].Operation == "EXISTS")
                await CatchUp(stop);
            if (group[0].IsSleep)
            {
                var pause = int.Parse(group[0].Arguments, CultureInfo.InvariantCulture);
                await Task.Delay(TimeSpan.FromMilliseconds(pause), time, stop);
                replies.Add(new Reply(group[0], Raw: null, Value: null));
            }
            else if (sequence.Table.Protocol == RequestTable.Redis && group is [var row]
                && RawKvCall.Find(row) is { } raw)
            {
                replies.Add(await SendRawAsync(row, raw, stop));
            }
            else if (sequence.Table.Protocol == RequestTable.Redis)
            {
                replies.AddRange(await SendRedisAsync(redis, group, stop));
            }
            else
            {
                var drains = group[0].Operation == "ReceiveMessage" && replies.Exists(QueueNoise.CreatesPartitions);
                replies.Add(await SendHttpAsync(group[0], drains, stop));
            }

            stop.ThrowIfCancellationRequested();
            if (replies[^1].IsLost)
                break;
        }

        return replies;
    }

    private async Task<IEnumerable<Reply>> SendRedisAsync(RespClient redis, List<Request> group, CancellationToken stop)
    {
        var commands = RedisWords.Wrap(group, space).ConvertAll(RedisWords.Encode);
        var exchange = await redis.ExchangeAsync(commands, Timeout, stop);
        if (exchange is not RespExchange.Answered { Reply: var whole })
            return group.Select(one => Reply.Lose(one, (exchange as RespExchange.NoAnswer)?.Reason ?? "no connection"));
        var isSplit = group[0].Inside is not null && whole.Items.Length == group.Count;
        return group.Select((one, at) => _filter.Accept(one, ReplyJson.From(isSplit ? whole.Items[at] : whole)));
    }

    private async Task<Reply> SendRawAsync(Request request, RawKvCall call, CancellationToken stop)
    {
        try
        {
            return _filter.Accept(request, await call.SendAsync(grpc, Timeout, stop));
        }
        catch (GrpcException error)
        {
            return error.Status is GrpcStatus.DeadlineExceeded or GrpcStatus.Unavailable
                ? Reply.Lose(request, $"{error.Status}")
                : _filter.Accept(request, new JsonObject { [ReplyJson.Error] = $"{error.Status}: {error.Message}" });
        }
    }

    private async Task<Reply> SendHttpAsync(Request request, bool drains, CancellationToken stop)
    {
        var began = time.GetTimestamp();
        while (sequence.Table.Protocol == RequestTable.Sqs && time.GetElapsedTime(began) < MessageGap)
            await Task.Delay(MessageGap, time, stop);
        using var deadline = new CancellationTokenSource(Timeout, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, stop);
        try
        {
            var asking = drains ? QueueNoise.DrainAsync(request, AskAsync) : AskAsync(request);
            return _filter.Accept(request, await asking);
        }
        catch (FormatException failure)
        {
            // A field of an earlier reply does not fit where the row puts it.
            return _filter.Accept(request, new JsonObject { [ReplyJson.Error] = $"not sent: {failure.Message}" });
        }
        catch (Exception failure) when (failure is HttpRequestException or IOException or OperationCanceledException)
        {
            return Reply.Lose(request, deadline.IsCancellationRequested ? "timeout" : "the connection failed");
        }

        async Task<JsonObject> AskAsync(Request one)
        {
            using var answer = await HttpCall.Create(sequence.Table.Protocol, one).SendAsync(server, either.Token);
            return ReplyJson.From(answer.Response, answer.Body, isObject: one.Operation is "GetObject" or "HeadObject");
        }
    }
}
