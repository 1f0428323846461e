using System.Collections.Immutable;
using System.Net;
using System.Net.Sockets;
using System.Text;
using System.Text.Json.Serialization;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Nodes;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>
/// Sends malformed and incomplete requests to a node's Redis port. The node must not crash and must keep serving other
/// clients.
/// </summary>
internal sealed record RogueClient : NodeFault
{
    private const int Pipelined = 10_000;

    /// <summary>The malformed requests. Each is sent on its own connection, which is then reset.</summary>
    private static readonly (string Name, string? Command, byte[] Bytes)[] Abuses =
    [
        ("SUBSCRIBE followed by a disconnect", "SUBSCRIBE", "*2\r\n$9\r\nSUBSCRIBE\r\n$4\r\nnews\r\n"u8.ToArray()),
        ("a truncated command", "SET", "*3\r\n$3\r\nSET\r\n$5\r\nrog"u8.ToArray()),
        ("a 512 MB value that is never sent", "SET", "*3\r\n$3\r\nSET\r\n$5\r\nrogue\r\n$536870912\r\nx"u8.ToArray()),
        ("an array length of 2^31-1", "PING", "*2147483647\r\n$4\r\nPING\r\n"u8.ToArray()),
        ("a negative length", "GET", "*2\r\n$-5\r\nGET\r\n$1\r\nx\r\n"u8.ToArray()),
        ("RESP3", "HELLO", "*2\r\n$5\r\nHELLO\r\n$1\r\n3\r\n"u8.ToArray()),
        ("HTTP", null, "GET / HTTP/1.1\r\nHost: rogue\r\n\r\n"u8.ToArray()),
        (
            "a pipeline whose replies are never read",
            "PING",
            Encoding.ASCII.GetBytes(string.Concat(Enumerable.Repeat("*1\r\n$4\r\nPING\r\n", Pipelined)))),
        ("MULTI without EXEC", "MULTI", "*1\r\n$5\r\nMULTI\r\n"u8.ToArray()),
    ];

    private static readonly TimeSpan SendTimeout = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan CloseDelay = TimeSpan.FromMilliseconds(50);

    internal override FaultDescription Description => new()
    {
        Name = "rogue-client",
        Group = FaultGroup.Clients,
        Summary = "Sends truncated commands, huge lengths and HTTP to the Redis port, then disconnects. The node must "
            + "keep running.",
    };

    /// <summary>Whether to omit the SUBSCRIBE request, which crashes some builds of elastickv.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool SkipsSubscribe { get; init; }

    public override ImmutableArray<Witness> Witnesses() =>
        [EffectWitness.Of(Effect.RequestsTaken, "none of the requests could be sent to the node")];

    public override Episode PlanEpisode(Chance chance) => Episode.Of(this with { Targets = [chance.AnyNode()] }, TimeSpan.Zero);

    protected override async Task<string?> HurtAsync(FaultScene scene, string node, CancellationToken cancellationToken)
    {
        var avoided = SkipsSubscribe ? scene.AvoidedCommands.Add("SUBSCRIBE") : scene.AvoidedCommands;
        var abuses = Array.FindAll(Abuses, abuse => abuse.Command is null || !avoided.Contains(abuse.Command));
        var sending = new List<Task<bool>>();
        foreach (var abuse in abuses)
        {
            sending.Add(AbuseAsync(scene.Node(node).Redis, abuse.Bytes, scene.Time, cancellationToken));
            if (abuse.Command != "SUBSCRIBE")
                continue;

            // The subscriber goes first and alone: another command can hide a crash at its disconnect.
            await sending[^1];
            await Task.Delay(CloseDelay, scene.Time, cancellationToken);
        }

        var sent = await Task.WhenAll(sending);
        EffectWitness.Record(scene, this, node, Effect.RequestsTaken, sent.Count(wasTaken => wasTaken));
        var unsent = abuses.Where((_, number) => !sent[number]).Select(abuse => abuse.Name).ToList();
        return unsent.Count == 0 ? null : $"could not send to {node}: {string.Join(", ", unsent)}";
    }

    protected override Task<string?> RepairAsync(FaultScene scene, string node, CancellationToken cancellationToken) => Task.FromResult<string?>(null);

    /// <summary>
    /// Sends bytes on a new connection and resets it. Returns false if they could not be sent, which is not a
    /// violation.
    /// </summary>
    private static async Task<bool> AbuseAsync(IPEndPoint redis, byte[] bytes, TimeProvider time, CancellationToken cancellationToken)
    {
        using var timer = new CancellationTokenSource(SendTimeout, time);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(timer.Token, cancellationToken);
        using var socket = new Socket(redis.AddressFamily, SocketType.Stream, ProtocolType.Tcp) { LingerState = new LingerOption(true, 0) };
        try
        {
            await socket.ConnectAsync(redis, limit.Token);
            for (var sent = 0; sent < bytes.Length;)
                sent += await socket.SendAsync(bytes.AsMemory(sent), limit.Token);
            await Task.Delay(CloseDelay, time, limit.Token);
            return true;
        }
        catch (Exception exception) when (exception is SocketException || (exception is OperationCanceledException && !cancellationToken.IsCancellationRequested))
        {
            return false;
        }
    }
}
