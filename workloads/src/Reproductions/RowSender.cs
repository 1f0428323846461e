using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Text;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Workloads.Redis;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Workloads.Reproductions;

/// <summary>Sends the rows of request files to one node. Connections stay open, so that a race is tight.</summary>
internal sealed class RowSender(INode node, TimeProvider time) : IAsyncDisposable
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(20);

    private readonly List<RespClient> _connections = [];

    public static bool IsRedis(string protocol, Request request) =>
        protocol == RequestTable.Redis && !request.IsSleep && RawKvCall.Find(request) is null;

    /// <summary>Returns the reply, and whether all sides were sent before the first was answered.</summary>
    /// <exception cref="IOException">No answer came.</exception>
    public async Task<(JsonNode? Reply, bool Overlapped)> SendAsync(
        RequestRow row, string space, CancellationToken stop)
    {
        var sides = row.Sides.ConvertAll(side => side.ConvertAll(one => Placeholders.Fill(one, space, (_, _) => null)));
        if (row.HalfCloses)
            return (await HalfCloseAsync(row.Protocol, sides[0][0], stop), true);
        while (_connections.Count < sides.Count)
        {
            _connections.Add(new RespClient(node.Redis, time));
            await SendRedisAsync(_connections[^1], [new Request("PING", "")], stop);
        }

        var calls = sides.Zip(_connections, (side, connection) => IsRedis(row.Protocol, side[0])
            ? SendRedisAsync(connection, side, stop)
            : SendOtherAsync(row.Protocol, side[0], space, stop)).ToList();
        var overlapped = !calls.SkipLast(1).Any(call => call.IsCompleted);
        var replies = await Task.WhenAll(calls);
        return (replies is [var only] ? only : new JsonArray(replies), overlapped);
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var connection in _connections)
            await connection.DisposeAsync();
    }

    private static async Task<JsonNode?> SendRedisAsync(RespClient client, List<Request> side, CancellationToken stop)
    {
        var commands = side.ConvertAll(request => RedisWords.Encode(RedisWords.List(request)));
        var exchange = await client.ExchangeAsync(commands, Timeout, stop);
        stop.ThrowIfCancellationRequested();
        return exchange is RespExchange.Answered answered
            ? Simplify(ReplyJson.From(answered.Reply))
            : throw new IOException((exchange as RespExchange.NoAnswer)?.Reason ?? "no connection");
    }

    /// <summary>A status is written as a string, and both kinds of nil as null.</summary>
    private static JsonNode? Simplify(JsonNode? reply) => reply switch
    {
        JsonArray items => new JsonArray([.. items.Select(Simplify)]),
        JsonObject when !ReplyPattern.HasError(reply) => reply[ReplyJson.Status]?.DeepClone(),
        _ => reply?.DeepClone(),
    };

    private IPEndPoint FindServer(string protocol) => protocol switch
    {
        RequestTable.Redis => node.Redis,
        RequestTable.Dynamo => node.Dynamo,
        RequestTable.Sqs => node.Sqs,
        _ => node.S3,
    };

    private async Task<JsonNode?> SendOtherAsync(string protocol, Request request, string space, CancellationToken stop)
    {
        var sequence = new RequestSequence(new RequestTable(protocol), [request]);
        var replies = await new SequenceSender(sequence, space, FindServer(protocol), node.Admin, time).SendAsync(stop);
        return replies[0].IsLost ? throw new IOException(replies[0].Loss) : replies[0].Raw;
    }

    /// <summary>No HTTP client can do this. Only the status is read, and a closed connection is an error.</summary>
    private async Task<JsonObject> HalfCloseAsync(string protocol, Request request, CancellationToken stop)
    {
        var (call, server) = (HttpCall.Create(protocol, request), FindServer(protocol));
        var text = $"{call.Method} {call.Path} HTTP/1.1\r\nHost: {server}\r\n"
            + string.Concat(call.Headers.Select(header => $"{header.Name}: {header.Value}\r\n"))
            + $"Content-Length: {Encoding.UTF8.GetByteCount(call.Body)}\r\n\r\n{call.Body}";
        using var client = new TcpClient(server.AddressFamily);
        string? line;
        try
        {
            await client.ConnectAsync(server, stop);
            using var reader = new StreamReader(client.GetStream());
            await reader.BaseStream.WriteAsync(Encoding.UTF8.GetBytes(text), stop);
            client.Client.Shutdown(SocketShutdown.Send);
            line = await reader.ReadLineAsync(stop).AsTask().WaitAsync(Timeout, time, stop);
        }
        catch (Exception failure) when (failure is SocketException or TimeoutException)
        {
            throw new IOException(failure.Message, failure);
        }
        catch (IOException)
        {
            line = null;
        }

        return line?.Split(' ') is [_, ['2', _, _] code, ..]
            && int.TryParse(code, CultureInfo.InvariantCulture, out var status)
            ? new JsonObject { [ReplyJson.Status] = status }
            : new JsonObject { [ReplyJson.Error] = line ?? "the connection was closed" };
    }
}
