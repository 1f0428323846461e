using System.Net.Sockets;
using Elastickv.Node.Configuration;

namespace Elastickv.Node.Admin.CommandLine;

/// <summary>
/// <c>elastickv-node health</c>: checks that the node running as PID 1 accepts connections on both ports. A live
/// process is not enough: one has been seen with its port closed (spec §12).
/// </summary>
public static class HealthCommand
{
    private const string FirstProcess = "/proc/1/cmdline";
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(2);

    /// <exception cref="RefusalException">A port does not answer.</exception>
    public static async Task RunAsync(TimeProvider time)
    {
        var commandLine = await File.ReadAllTextAsync(FirstProcess);
        foreach (var address in Addresses(commandLine))
            await ConnectAsync(address, time);
    }

    /// <summary>Extracts the Redis and gRPC addresses from a NUL-terminated <c>/proc</c> command line.</summary>
    public static IReadOnlyList<string> Addresses(string commandLine)
    {
        var flags = NodeFlags.Create();
        // Drop the piece after the last NUL, but keep empty arguments.
        flags.Parse(commandLine.Split('\0')[1..^1]);
        return [flags.String("redisAddress"), flags.String("address")];
    }

    private static async Task ConnectAsync(string address, TimeProvider time)
    {
        using var limit = new CancellationTokenSource(Limit, time);
        using var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        try
        {
            await socket.ConnectAsync(HostPort.Resolve(address), limit.Token);
        }
        catch (Exception e) when (e is SocketException or OperationCanceledException)
        {
            throw new RefusalException($"{address} does not answer: {e.Message}");
        }
    }
}
