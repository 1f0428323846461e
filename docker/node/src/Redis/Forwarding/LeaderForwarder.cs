using System.Collections.Concurrent;
using System.Net.Sockets;
using Elastickv.Node.Redis.Configuration;
using Elastickv.Node.Redis.Protocol;
using Elastickv.Node.Redis.Requests;

namespace Elastickv.Node.Redis.Forwarding;

/// <summary>
/// Forwards requests to the leader's Redis port, at most once. A failed dial is retryable; a connection failure after
/// sending is indeterminate. Thread-safe.
/// </summary>
/// <param name="afterLoss">Maps the error of a lost reply to the request's outcome.</param>
internal sealed class LeaderForwarder(RedisServerOptions options, Func<string, RouteOutcome> afterLoss) : IDisposable
{
    private readonly ConcurrentDictionary<string, LeaderConnectionPool> _pools = new();

    public async Task<RouteOutcome> AttemptAsync(string address, RoutedRequest request, CancellationToken cancellationToken)
    {
        LeaderConnectionPool pool = _pools.GetOrAdd(address, static (key, limits) => new LeaderConnectionPool(key, limits), options);
        LeaderConnection connection;
        try
        {
            connection = await pool.RentAsync(cancellationToken);
        }
        catch (DialException e)
        {
            return RouteOutcome.NotDone(ErrorReplies.Refused(e.Message));
        }
        catch (OperationCanceledException)
        {
            return RouteOutcome.NotDone(ErrorReplies.LeaderNotFound);
        }

        return await SendAsync(pool, connection, address, request, cancellationToken);
    }

    public void Dispose()
    {
        foreach (LeaderConnectionPool pool in _pools.Values)
            pool.Dispose();
    }

    private async Task<RouteOutcome> SendAsync(
        LeaderConnectionPool pool, LeaderConnection connection, string address, RoutedRequest request, CancellationToken cancellationToken)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        limit.CancelAfter((request.IsInner ? options.InnerForwardLimit : null) ?? options.ForwardLimit);
        using var message = new RespWriter(options.Limits.MaxReplyBytes);
        int replies = Write(request, message);
        try
        {
            ReadOnlyMemory<byte> reply = await connection.ExchangeAsync(message.Written, replies, limit.Token);
            RouteOutcome outcome = Classify(reply.Span);
            pool.Return(connection);
            return outcome;
        }
        catch (OperationCanceledException)
        {
            pool.Discard(connection);
            return AfterLoss(request, ErrorReplies.ForwardTimedOut(address));
        }
        catch (Exception e) when (e is IOException or SocketException or RespProtocolException)
        {
            pool.Discard(connection);
            return AfterLoss(request, ErrorReplies.ForwardBroken(address, e.Message));
        }
    }

    private RouteOutcome AfterLoss(RoutedRequest request, string error) =>
        request.IsInner ? RouteOutcome.Failed(error) : afterLoss(error);

    /// <returns>How many replies the leader will send.</returns>
    private static int Write(RoutedRequest request, RespWriter message)
    {
        if (request.IsMulti)
            message.Raw("*1\r\n$5\r\nMULTI\r\n"u8);
        foreach (Arguments command in request.Commands)
            message.Write(command);
        if (request.IsMulti)
            message.Raw("*1\r\n$4\r\nEXEC\r\n"u8);
        return request.IsMulti ? request.Commands.Count + 2 : 1;
    }

    /// <summary>Classifies the leader's reply. Only NOTPROPOSED permits a retry.</summary>
    private RouteOutcome Classify(ReadOnlySpan<byte> reply) => reply.StartsWith("-NOTPROPOSED "u8)
        ? RouteOutcome.NotDone(options.LeaderRefusal)
        : RouteOutcome.Done(reply.ToArray());
}
