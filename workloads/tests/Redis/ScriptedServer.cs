using System.Net;
using System.Net.Sockets;
using System.Text;
using Elastickv.Jepsen.Harness.Tests;

namespace Elastickv.Jepsen.Workloads.Tests.Redis;

/// <summary>A listener on a free loopback port whose side of each connection the test plays by hand.</summary>
internal sealed class ScriptedServer : IDisposable
{
    public const string Ping = "*1\r\n$4\r\nPING\r\n";

    private readonly ServerPort _port = new();
    private readonly TcpListener _listener;

    public ScriptedServer()
    {
        _listener = new TcpListener(_port.Address);
        _listener.Start();
    }

    public IPEndPoint Address => (IPEndPoint)_listener.LocalEndpoint;

    public Task<Socket> AcceptAsync() => _listener.AcceptSocketAsync();

    /// <summary>Reads exactly these bytes, one a character.</summary>
    public static async Task ExpectAsync(Socket connection, string wire)
    {
        var buffer = new byte[Encoding.Latin1.GetByteCount(wire)];
        await using var stream = new NetworkStream(connection);
        await stream.ReadExactlyAsync(buffer);
        Assert.That(Encoding.Latin1.GetString(buffer), Is.EqualTo(wire));
    }

    /// <summary>
    /// Reads exactly these bytes, after any number of pings, each of which gets its answer: StackExchange.Redis sends another while it connects if
    /// the connection stands before it has come to look at it, which happens on a busy machine.
    /// </summary>
    /// <param name="wire">Longer than a ping.</param>
    public static async Task ExpectAfterPingsAsync(Socket connection, string wire)
    {
        var first = new byte[Ping.Length];
        await using var stream = new NetworkStream(connection);
        await stream.ReadExactlyAsync(first);
        while (Encoding.Latin1.GetString(first) == Ping)
        {
            await SendAsync(connection, "+PONG\r\n");
            await stream.ReadExactlyAsync(first);
        }

        Assert.That(Encoding.Latin1.GetString(first), Is.EqualTo(wire[..Ping.Length]));
        await ExpectAsync(connection, wire[Ping.Length..]);
    }

    public static async Task SendAsync(Socket connection, string wire) => await connection.SendAsync(Encoding.Latin1.GetBytes(wire));

    /// <summary>Refuses connections from now on, and keeps the port from other tests.</summary>
    public void StopListening() => _listener.Stop();

    public void Dispose()
    {
        _listener.Dispose();
        _port.Dispose();
    }
}
