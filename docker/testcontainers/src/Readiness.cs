using System.Net.Sockets;
using DotNet.Testcontainers.Containers;

namespace Testcontainers.Elastickv;

/// <summary>
/// Waits until a node serves a Redis <c>GET</c>, which requires a leader. An open port is not enough, since Docker's
/// proxy accepts connections regardless.
/// </summary>
internal static class Readiness
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan TryLimit = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);
    private static readonly byte[] Read = [.. "*2\r\n$3\r\nGET\r\n$5\r\nready\r\n"u8];

    /// <exception cref="TimeoutException">It does not serve in time.</exception>
    public static async Task WaitAsync(ElastickvNode node, CancellationToken cancellationToken)
    {
        var start = TimeProvider.System.GetTimestamp();
        while (!await ServesAsync(node, cancellationToken))
        {
            if (TimeProvider.System.GetElapsedTime(start) > Limit)
                throw new TimeoutException($"{node.Id} did not serve a read within {Limit.TotalSeconds:0} s: {await LastLinesAsync(node.Container)}");
            await Task.Delay(Pause, cancellationToken);
        }
    }

    private static async Task<bool> ServesAsync(ElastickvNode node, CancellationToken cancellationToken)
    {
        using var timer = new CancellationTokenSource(TryLimit);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(timer.Token, cancellationToken);
        using var socket = new Socket(node.Redis.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
        var answer = new byte[1];
        try
        {
            await socket.ConnectAsync(node.Redis, either.Token);
            await socket.SendAsync(Read, either.Token);
            return await socket.ReceiveAsync(answer, either.Token) == 1 && answer[0] == (byte)'$';
        }
        catch (Exception e) when (e is SocketException || (e is OperationCanceledException && !cancellationToken.IsCancellationRequested))
        {
            return false;
        }
    }

    private static async Task<string> LastLinesAsync(IContainer container)
    {
        const int Lines = 5;
        var (output, errors) = await container.GetLogsAsync(timestampsEnabled: false);
        return string.Join("; ", $"{output}\n{errors}".Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries).TakeLast(Lines));
    }
}
