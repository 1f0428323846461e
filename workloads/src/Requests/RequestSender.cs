using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Workloads.Redis;

namespace Elastickv.Jepsen.Workloads.Requests;

/// <summary>Sends requests to one node, without retries. Connections stay open, so that a race is tight.</summary>
/// <param name="findPort">The node's address for a protocol.</param>
internal sealed class RequestSender(Func<string, IPEndPoint> findPort, TimeProvider time) : IAsyncDisposable
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(20);

    /// <summary>
    /// The pause before each SQS request, because elastickv orders messages of the same millisecond randomly.
    /// </summary>
    private static readonly TimeSpan MessageGap = TimeSpan.FromMilliseconds(2);

    private readonly Dictionary<int, RespClient> _connections = [];
    private readonly Dictionary<RequestTable, ReplyFilter> _filters = [];
    private readonly HashSet<int> _refused = [];
    private string _space = "";
    private bool _hasPartitions, _hasSubscribed;

    public RequestSender(INode node, TimeProvider time)
        : this(protocol => FindPort(node, protocol), time)
    {
    }

    /// <summary>A Unix socket that receives Redis commands instead of the node, or null.</summary>
    public UnixDomainSocketEndPoint? UnixSocket { get; init; }

    /// <summary>
    /// A callback that waits for replication before <c>EXISTS</c>, which an elastickv follower serves from its own
    /// store.
    /// </summary>
    public Func<CancellationToken, Task> CatchUp { get; init; } = _ => Task.CompletedTask;

    /// <summary>
    /// Sends a sequence and returns its replies, stopping at the first unanswered request. Closes all connections
    /// afterwards.
    /// </summary>
    public async Task<List<Reply>> SendAsync(RequestSequence sequence, string space, CancellationToken stop)
    {
        var replies = new List<Reply>();
        try
        {
            foreach (var group in Request.Group(sequence.Requests))
            {
                var row = new RequestRow(sequence.Table, "", [group]) { IsExact = true };
                if (group[0].RacesItself)
                {
                    row.Sides.Add([group[0] with { Connection = 1 }]);
                    replies.Add(Reply.Join([.. (await SendAsync(row, space, stop)).Sides.Select(side => side[0])]));
                }
                else
                {
                    replies.AddRange((await ExchangeAsync(row, space, stop)).Sides[0]);
                }

                if (replies[^1].IsLost)
                    break;
            }

            return replies;
        }
        finally
        {
            await DisposeAsync();
        }
    }

    /// <summary>Sends one line of a <c>repro</c> file, first opening any new connections with a <c>PING</c>.</summary>
    public async Task<RowReply> SendAsync(RequestRow row, string space, CancellationToken stop)
    {
        if (space != _space && _hasSubscribed)
            await DisposeAsync();
        _hasSubscribed |= row.Text.Contains("SUBSCRIBE ", StringComparison.OrdinalIgnoreCase);
        foreach (var first in row.Sides.Select(side => side[0]))
        {
            if (!first.HalfCloses && !_connections.ContainsKey(first.Connection))
                await SendRedisAsync([new Request("PING", "") { Connection = first.Connection }], stop);
        }

        return await ExchangeAsync(row, space, stop);
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var connection in _connections.Values)
            await connection.DisposeAsync();
        _connections.Clear();
        _refused.Clear();
    }

    public static IPEndPoint FindPort(INode node, string protocol) => protocol switch
    {
        RequestTable.Redis => node.Redis,
        RequestTable.Dynamo => node.Dynamo,
        RequestTable.Sqs => node.Sqs,
        RequestTable.S3 => node.S3,
        _ => node.Admin,
    };

    private static Reply Answer(Request sent, JsonNode? raw) => new(sent, raw, Value: null);

    private async Task<RowReply> ExchangeAsync(RequestRow row, string space, CancellationToken stop)
    {
        if (space != _space)
        {
            (_space, _hasPartitions) = (space, false);
            _filters.Clear();
        }

        if (!_filters.TryGetValue(row.Table, out var filter))
            _filters[row.Table] = filter = new(row.Table, space, $"{findPort(row.Protocol)}");
        var sides =
            row.Sides.ConvertAll(side => side.ConvertAll(one => Placeholders.Fill(one, space, filter.FindField)));
        if (row.IsExact && sides[0][0].Operation == "EXISTS")
            await CatchUp(stop);
        var began = time.GetTimestamp();
        while (row.Protocol == RequestTable.Sqs && time.GetElapsedTime(began) < MessageGap)
            await Task.Delay(MessageGap, time, stop);
        var calls = sides.ConvertAll(side => SendSideAsync(row, side, stop));
        var overlapped = !calls.SkipLast(1).Any(call => call.IsCompleted);
        var replies = await Task.WhenAll(calls);
        stop.ThrowIfCancellationRequested();
        if (replies[0][0] is { IsError: true, Sent: { Operation: "SUBSCRIBE" or "PSUBSCRIBE" } refused })
            _refused.Add(refused.Connection);
        _hasPartitions |= replies.Any(side => side.Exists(QueueNoise.CreatesPartitions));
        return new(row, Array.ConvertAll(replies, side => side.ConvertAll(Mask))) { Overlapped = overlapped };

        Reply Mask(Reply reply) => reply.IsLost || reply.Sent.IsSleep ? reply : filter.Accept(reply.Sent, reply.Raw);
    }

    private async Task<List<Reply>> SendSideAsync(RequestRow row, List<Request> side, CancellationToken stop)
    {
        if (side[0].IsSleep)
        {
            var pause = int.Parse(side[0].Arguments, CultureInfo.InvariantCulture);
            await Task.Delay(TimeSpan.FromMilliseconds(pause), time, stop);
            return [Answer(side[0], raw: null)];
        }

        if (row.Protocol != RequestTable.Redis)
            return [await SendHttpAsync(row, side[0], stop)];
        return side is [var only] && RawKvCall.Find(only) is { } raw
            ? [await SendRawAsync(only, raw, stop)]
            : await SendRedisAsync(side, stop);
    }

    private async Task<List<Reply>> SendRedisAsync(List<Request> side, CancellationToken stop)
    {
        if (side[0] is { Operation: Request.Receive, Connection: var own }
            && (_refused.Contains(own) || !_connections.ContainsKey(own)))
            return [Answer(side[0], new JsonObject { [ReplyJson.Error] = "not sent: there is no subscription" })];
        if (!_connections.TryGetValue(side[0].Connection, out var redis))
        {
            redis = new RespClient(findPort(RequestTable.Redis), time) { UnixSocket = UnixSocket };
            _connections[side[0].Connection] = redis;
        }

        var exchange = side[0].Operation == Request.Receive
            ? await redis.ReceivePushAsync(Timeout, stop)
            : await redis.ExchangeAsync(RedisWords.Wrap(side, _space).ConvertAll(RedisWords.Encode), Timeout, stop);
        if (exchange is not RespExchange.Answered { Reply: var whole } answered)
        {
            var reason = (exchange as RespExchange.NoAnswer)?.Reason ?? "no connection";
            return side.ConvertAll(one => Reply.CreateLost(one, reason));
        }

        var parts = side[0].Inside is null ? answered.Replies : whole.Items;
        var isSplit = parts.Length == side.Count;
        return [.. side.Select((one, at) => Answer(one, ReplyJson.From(isSplit ? parts[at] : whole)))];
    }

    private async Task<Reply> SendRawAsync(Request request, RawKvCall call, CancellationToken stop)
    {
        try
        {
            return Answer(request, await call.SendAsync(findPort(RequestTable.Admin), Timeout, stop));
        }
        catch (GrpcException error)
        {
            return error.Status is GrpcStatus.DeadlineExceeded or GrpcStatus.Unavailable
                ? Reply.CreateLost(request, $"{error.Status}")
                : Answer(request, new JsonObject { [ReplyJson.Error] = $"{error.Status}: {error.Message}" });
        }
    }

    private async Task<Reply> SendHttpAsync(RequestRow row, Request request, CancellationToken stop)
    {
        using var deadline = new CancellationTokenSource(Timeout, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, stop);
        try
        {
            var drains = row.IsExact && _hasPartitions && request.Operation == "ReceiveMessage";
            return Answer(request, await (drains ? QueueNoise.DrainAsync(request, AskAsync) : AskAsync(request)));
        }
        catch (FormatException failure)
        {
            // A field of an earlier reply does not fit where the row puts it.
            return Answer(request, new JsonObject { [ReplyJson.Error] = $"not sent: {failure.Message}" });
        }
        catch (Exception failure)
            when (failure is HttpRequestException or IOException or SocketException or OperationCanceledException)
        {
            return Reply.CreateLost(request, deadline.IsCancellationRequested ? "timeout" : "the connection failed");
        }

        async Task<JsonObject> AskAsync(Request one)
        {
            var (call, server) = (HttpCall.Create(row.Protocol, one), findPort(row.Protocol));
            if (one.HalfCloses)
                return await call.HalfCloseAsync(server, either.Token);
            using var answer = await call.SendAsync(server, either.Token);
            return ReplyJson.From(answer.Response, answer.Body, isObject: one.Operation is "GetObject" or "HeadObject");
        }
    }
}
