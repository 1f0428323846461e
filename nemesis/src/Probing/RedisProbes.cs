using System.Net.Sockets;
using System.Text;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;

namespace Elastickv.Jepsen.Nemesis.Probing;

/// <summary>Reads and writes keys that no workload uses, outside the history.</summary>
internal static class RedisProbes
{
    public const string Prefix = "jepsen:probe:";

    private static readonly string[] Transient = ["leader", "deadline", "timeout", "regist", "busy"];

    /// <summary>Classifies the first line of an error or status reply.</summary>
    public static ProbeAnswered Classify(string line) => line switch
    {
        ['-', .. var error] when Transient.Any(word => error.Contains(word, StringComparison.OrdinalIgnoreCase)) =>
            new(ProbeResult.Inconclusive, error),
        ['-', .. var error] => new(ProbeResult.Refused, error),
        [] => new(ProbeResult.Inconclusive, "the connection was closed"),
        _ => new(ProbeResult.Accepted, line == "$-1" ? "nil" : line[1..]),
    };

    public static Task<ProbeAnswered> GetAsync(this Prober prober, INode node, string key) =>
        SendUntilConclusiveAsync(prober, node, ["GET", Prefix + key]);

    public static Task<ProbeAnswered> TrySetAsync(this Prober prober, INode node, string key, string value) =>
        SendUntilConclusiveAsync(prober, node, ["SET", Prefix + key, value]);

    public static async Task SetAsync(this Prober prober, INode node, string key, string value)
    {
        if (await prober.TrySetAsync(node, key, value) is { Result: not ProbeResult.Accepted } failure)
            throw new TimeoutException($"a write through {node.Id} failed: {failure.Answer}");
    }

    private static Task<ProbeAnswered> SendUntilConclusiveAsync(Prober prober, INode node, string[] words) => prober.RepeatAsync(
        () => SendAsync(prober, node, words),
        answer => answer.Result != ProbeResult.Inconclusive || node.State == NodeState.Stopped);

    private static async Task<ProbeAnswered> SendAsync(Prober prober, INode node, string[] words)
    {
        using var deadline = new CancellationTokenSource(prober.Timeout, prober.Scene.Time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, prober.Stop);
        using var client = new TcpClient(node.Redis.AddressFamily) { NoDelay = true };
        try
        {
            await client.ConnectAsync(node.Redis, either.Token);
            var request = $"*{words.Length}\r\n{string.Concat(words.Select(word => $"${word.Length}\r\n{word}\r\n"))}";
            await client.GetStream().WriteAsync(Encoding.ASCII.GetBytes(request), either.Token);
            using var reader = new StreamReader(client.GetStream(), Encoding.Latin1);
            var line = await reader.ReadLineAsync(either.Token) ?? "";
            return Classify(line is ['$', not '-', ..] ? $"+{await reader.ReadLineAsync(either.Token)}" : line);
        }
        catch (Exception error) when (error is SocketException or IOException or OperationCanceledException
            && !prober.Stop.IsCancellationRequested)
        {
            return new(ProbeResult.Inconclusive, error.Message);
        }
    }
}
