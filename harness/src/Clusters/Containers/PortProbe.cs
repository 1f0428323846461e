using System.Net;
using System.Net.Sockets;
using Testcontainers.Elastickv;

namespace Elastickv.Jepsen.Harness.Clusters.Containers;

/// <summary>
/// Checks readiness by sending a request to a node's ports. Connecting is not enough, since Docker's proxy accepts
/// connections even when the node is down.
/// </summary>
internal static class PortProbe
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(1);

    /// <summary>HTTP/2's connection preface and an empty SETTINGS frame, which every server answers with its own SETTINGS.</summary>
    private static readonly byte[] Http2Preface = [.. "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"u8, 0, 0, 0, 4, 0, 0, 0, 0, 0];

    private static readonly byte[] Ping = [.. "*1\r\n$4\r\nPING\r\n"u8];

    public static StartReadiness ReadinessOf(ElastickvNode node, bool joins, bool isWiped, TimeProvider time) => new(
        stop => AnswersGrpcAsync(node, time, stop),
        stop => AnswersAsync(node.Redis, Ping, time, stop),
        joins,
        isWiped,
        time);

    public static Task<bool> AnswersGrpcAsync(ElastickvNode node, TimeProvider time, CancellationToken stop) =>
        AnswersAsync(node.Grpc, Http2Preface, time, stop);

    private static async Task<bool> AnswersAsync(IPEndPoint port, byte[] question, TimeProvider time, CancellationToken cancellationToken)
    {
        using var timer = new CancellationTokenSource(Limit, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(timer.Token, cancellationToken);
        using var socket = new Socket(port.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
        try
        {
            await socket.ConnectAsync(port, either.Token);
            await socket.SendAsync(question, either.Token);
            return await socket.ReceiveAsync(new byte[1], either.Token) > 0;
        }
        catch (SocketException)
        {
            return false;
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return false;
        }
    }
}
