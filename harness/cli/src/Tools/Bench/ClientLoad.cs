using System.Diagnostics;
using System.Net;
using Elastickv.Jepsen.Cli.Jobs.Costs;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Redis;

namespace Elastickv.Jepsen.Cli.Tools.Bench;

/// <summary>
/// Generates closed-loop load through the workloads' Redis clients, to compare a client library's overhead with raw
/// sockets.
/// </summary>
/// <param name="clients">The number of clients, each with one connection.</param>
/// <param name="lasts">The duration, counted from when all are connected.</param>
internal sealed class ClientLoad(IPEndPoint server, ClientKind kind, int clients, TimeSpan lasts)
{
    private static readonly TimeSpan ReplyTimeout = TimeSpan.FromSeconds(5);

    /// <exception cref="BadInputException">The node does not answer.</exception>
    public async Task<LoadResult> RunAsync(Func<int, RespCommand> next, CancellationToken cancellationToken)
    {
        var all = Enumerable.Range(0, clients).Select(_ => RedisClients.Create(kind, server, TimeProvider.System)).ToList();
        try
        {
            await Task.WhenAll(all.Select((client, number) => SendAsync(client, next(number), cancellationToken)));
            var started = Stopwatch.GetTimestamp();
            var times = await Task.WhenAll(all.Select((client, number) => Task.Run(() => DriveAsync(client, () => next(number), started, cancellationToken), cancellationToken)));
            var elapsed = Stopwatch.GetElapsedTime(started);
            return LoadResult.Of(times.SelectMany(taken => taken.Times), elapsed, times.Sum(taken => taken.Refused));
        }
        finally
        {
            await Task.WhenAll(all.Select(client => client.DisposeAsync().AsTask()));
        }
    }

    private async Task<(List<long> Times, int Refused)> DriveAsync(IRedisClient client, Func<RespCommand> next, long started, CancellationToken cancellationToken)
    {
        var times = new List<long>(1 << 12);
        var refused = 0;
        while (Stopwatch.GetElapsedTime(started) < lasts)
        {
            var sent = Stopwatch.GetTimestamp();
            if ((await SendAsync(client, next(), cancellationToken)).IsError)
                refused++;
            else
                times.Add(Stopwatch.GetTimestamp() - sent);
        }

        return (times, refused);
    }

    private async Task<RespReply> SendAsync(IRedisClient client, RespCommand command, CancellationToken cancellationToken) =>
        await client.ExchangeAsync(command, ReplyTimeout, cancellationToken) switch
        {
            RespExchange.Answered answered => answered.Reply,
            RespExchange.NotSent { Reason: var reason } => throw CreateLoadFailure(reason),
            RespExchange.NoAnswer { Reason: var reason } => throw CreateLoadFailure(reason),
            _ => throw new UnreachableException(),
        };

    private BadInputException CreateLoadFailure(string reason) =>
        new(
            $"the node at {server} failed under load ({reason}): investigate with elastickv-jepsen rollout --faults "
            + "none.");
}
