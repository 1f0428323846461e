using System.Collections.Immutable;
using System.Net;
using Elastickv.Jepsen.Checker.Histories;
using StackExchange.Redis;

namespace Elastickv.Jepsen.Workloads.Redis.Multiplexers;

/// <summary>
/// A Redis client that uses its own StackExchange.Redis multiplexer. A failed command counts as not sent only if no
/// connection was available; otherwise it may have executed.
/// </summary>
internal sealed class MultiplexedClient(IPEndPoint server, MultiplexerSettings settings, TimeProvider time) : IRedisClient
{
    /// <summary>Command flags that disable retries and MOVED or ASK redirects.</summary>
    private const CommandFlags Once = CommandFlags.NoRedirect | CommandFlags.CommandRetryNever;

    private ConnectionMultiplexer? _multiplexer;
    private ConnectionWatch? _watch;

    public bool IsLost { get; private set; }

    public Task<RespExchange> ExchangeAsync(RespCommand command, TimeSpan limit, CancellationToken cancellationToken) =>
        RunAsync(async database => ReplyConverter.Convert(await SendAsync(database, command)), limit, cancellationToken);

    public Task<RespExchange> TransactAsync(IReadOnlyList<RespCommand> commands, TimeSpan limit, CancellationToken cancellationToken) =>
        RunAsync(database => TransactAsync(database.CreateTransaction(), commands), limit, cancellationToken);

    public async ValueTask DisposeAsync()
    {
        IsLost = true;
        if (Interlocked.Exchange(ref _multiplexer, null) is { } multiplexer)
            await multiplexer.CloseAsync(allowCommandsToComplete: false);
    }

    private async Task<RespExchange> RunAsync(Func<IDatabase, Task<RespReply>> exchange, TimeSpan limit, CancellationToken cancellationToken)
    {
        using var deadline = new CancellationTokenSource(limit, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, cancellationToken);
        if (await ConnectAsync(limit, either.Token) is { } notConnected)
            return RespExchange.NotSent.Unconnected(notConnected, either.IsCancellationRequested);
        if (!settings.Reconnects && _watch!.HasHungUp)
        {
            var reason = MarkLost("connection closed by the server while idle");
            return new RespExchange.NotSent(reason) { Failure = Failure.ClosedWhileIdle };
        }

        try
        {
            return new RespExchange.Answered([await exchange(_multiplexer!.GetDatabase()).WaitAsync(either.Token)]);
        }
        catch (RedisServerException e)
        {
            return new RespExchange.Answered([ReplyConverter.Convert(e)]);
        }
        catch (RedisConnectionException e) when (!settings.Reconnects && e.FailureType == ConnectionFailureType.UnableToResolvePhysicalConnection)
        {
            return new RespExchange.NotSent(MarkLost("no connection to send it on"));
        }
        catch (Exception e) when (LibraryFailure.Is(e))
        {
            return new RespExchange.NoAnswer(MarkLost(LibraryFailure.Describe(e)))
            {
                Failure = e is OperationCanceledException or TimeoutException ? Failure.TimedOut : Failure.Lost,
            };
        }
    }

    /// <summary>Connects if necessary. Returns an error message, or null on success.</summary>
    private async Task<string?> ConnectAsync(TimeSpan limit, CancellationToken cancellationToken)
    {
        if (IsLost)
            return "connection lost earlier";
        if (cancellationToken.IsCancellationRequested)
            return "timeout before sending";
        if (_multiplexer is not null)
            return null;
        var watch = new ConnectionWatch();
        var connecting = ConnectionMultiplexer.ConnectAsync(settings.For(server, limit, watch));
        try
        {
            await Task.WhenAny(connecting, watch.Failed).WaitAsync(cancellationToken);
            if (connecting.IsCompletedSuccessfully)
            {
                (_multiplexer, _watch) = (await connecting, watch);
                return null;
            }

            _ = AbandonAsync(connecting);
            return $"connect: {await watch.Failed.WaitAsync(cancellationToken)}";
        }
        catch (Exception e) when (LibraryFailure.Is(e))
        {
            _ = AbandonAsync(connecting);
            return $"connect: {LibraryFailure.Describe(e)}";
        }
    }

    /// <summary>Closes an abandoned connection attempt if it later succeeds.</summary>
    private static async Task AbandonAsync(Task<ConnectionMultiplexer> connecting)
    {
        try
        {
            await (await connecting).CloseAsync(allowCommandsToComplete: false);
        }
        catch (Exception e) when (LibraryFailure.Is(e))
        {
            // It never connected.
        }
    }

    private static Task<RedisResult> SendAsync(IDatabaseAsync database, RespCommand command) =>
        database.ExecuteAsync(command.Name, [.. command.Arguments.Skip(1).Select(argument => (object)(RedisValue)argument)], Once);

    private static async Task<RespReply> TransactAsync(ITransaction transaction, IReadOnlyList<RespCommand> commands)
    {
        var replies = commands.Select(command => SendAsync(transaction, command)).ToList();
        if (!await transaction.ExecuteAsync(Once))
            return RespReply.Nil(RespKind.Array);
        var items = ImmutableArray.CreateBuilder<RespReply>(replies.Count);
        foreach (var reply in replies)
            items.Add(await ReplyConverter.ConvertAsync(reply));
        return RespReply.Array(items.MoveToImmutable());
    }

    private string MarkLost(string reason)
    {
        IsLost = true;
        return reason;
    }
}
