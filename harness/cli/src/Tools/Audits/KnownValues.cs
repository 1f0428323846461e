using System.Buffers.Text;
using System.Net;
using System.Security.Cryptography;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Workloads.Redis;

namespace Elastickv.Jepsen.Cli.Tools.Audits;

/// <summary>Writes random values under new keys of a running cluster, one at a time, for a later audit.</summary>
internal sealed class KnownValues(IPEndPoint server, string phase, TimeProvider time)
{
    public const int Count = 100;
    public const string KeyPrefix = "jepsen-audit:";

    private const int MaxRefusals = 10;

    private static readonly TimeSpan ReplyTimeout = TimeSpan.FromSeconds(10), Pause = TimeSpan.FromSeconds(1);

    /// <summary>The commands, without the key that follows their name, and the random bytes of their values.</summary>
    private static readonly (string[] Words, int Bytes)[] Writes =
    [
        (["SET"], 48), (["RPUSH"], 48), (["SET"], 768), (["HSET", "field"], 48), (["SET"], 48),
        (["XADD", "*", "field"], 48), (["SET"], 48), (["SET"], 12_288),
    ];

    private readonly string _prefix = $"{KeyPrefix}{RandomNumberGenerator.GetHexString(8, lowercase: true)}:";

    /// <summary>Returns every value that was sent. A refused one is not repeated, but replaced by another.</summary>
    /// <exception cref="BadInputException">The server cannot be reached, or keeps refusing.</exception>
    public async Task<List<Canary>> WriteAsync(TextWriter output, CancellationToken stop)
    {
        await using var client = new RespClient(server, time);
        var (sent, refusals) = (new List<Canary>(), 0);
        while (sent.Count - refusals < Count)
        {
            var (words, bytes) = Writes[(sent.Count - refusals) % Writes.Length];
            var key = $"{_prefix}{sent.Count}";
            var value = Base64Url.EncodeToUtf8(RandomNumberGenerator.GetBytes(bytes));
            var command = RespCommand.Of([words[0], key, .. words[1..]]).With(value);
            var reply = await SendAsync(client, command, stop);
            sent.Add(new Canary(phase, key, value, Acked: !reply.IsError)
            {
                // The audit compares only strings with the rows, and searches for the others.
                Type = words is ["SET"] ? CanaryType.Text : CanaryType.Conditional,
                Operation = 2 * sent.Count,
                Acknowledgement = reply.IsError ? null : (2 * sent.Count) + 1,
            });
            if (!reply.IsError)
                continue;
            var refusal = ErrorLine.Of($"{server} refused {command.Name} ({reply.Text})");
            if (++refusals == MaxRefusals)
                throw new BadInputException($"{refusal}: wait until the cluster has a leader and accepts writes.");
            output.WriteLine($"{refusal}; trying again");
            await Task.Delay(Pause, time, stop);
        }

        return sent;
    }

    private async Task<RespReply> SendAsync(RespClient client, RespCommand command, CancellationToken stop)
    {
        var exchange = await client.ExchangeAsync(command, ReplyTimeout, stop);
        stop.ThrowIfCancellationRequested();
        return (exchange as RespExchange.Answered)?.Reply ?? throw new BadInputException(
            $"{server} does not answer ({(exchange as RespExchange.NotSent)?.Reason
                ?? ((RespExchange.NoAnswer)exchange).Reason}): name the Redis port of a running node.");
    }
}
