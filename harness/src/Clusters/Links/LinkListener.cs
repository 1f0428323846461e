using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;

namespace Elastickv.Jepsen.Harness.Clusters.Links;

/// <summary>A proxy listener that accepts peer connections and forwards them to one port of a node.</summary>
internal sealed class LinkListener : IAsyncDisposable
{
    /// <summary>The maximum number of concurrent connections. Further ones wait in the listen backlog.</summary>
    private const int MaxConnections = 512;
    private static readonly TimeSpan PauseAfterFailure = TimeSpan.FromMilliseconds(10);

    private readonly Socket _socket = new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
    private readonly SemaphoreSlim _connectionSlots = new(MaxConnections);
    private readonly ConcurrentDictionary<LinkConnection, Task> _connections = new();
    private readonly CancellationTokenSource _end = new();
    private readonly IPEndPoint _target;
    private readonly Link _port;
    private readonly Func<Socket, Task<(Link Forward, Link Back)?>> _route;
    private readonly Task _accepting;

    /// <param name="target">The real port.</param>
    /// <param name="port">The link that applies per-port delays.</param>
    /// <param name="route">Finds the links for an accepted connection; null closes it.</param>
    public LinkListener(IPEndPoint target, Link port, Func<Socket, Task<(Link Forward, Link Back)?>> route)
    {
        (_target, _port, _route) = (target, port, route);
        _socket.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        _socket.Listen();
        Address = (IPEndPoint)_socket.LocalEndPoint!;
        _accepting = AcceptAllAsync();
    }

    public IPEndPoint Address { get; }

    /// <summary>Resets the connections that were opened over this link.</summary>
    public void ResetConnections(Link forward)
    {
        foreach (var connection in _connections.Keys.Where(connection => connection.Forward == forward))
            connection.Reset();
    }

    public async ValueTask DisposeAsync()
    {
        await _end.CancelAsync();
        await _accepting;
        await Task.WhenAll(_connections.Values);
        _socket.Dispose();
        _connectionSlots.Dispose();
        _end.Dispose();
    }

    private async Task AcceptAllAsync()
    {
        try
        {
            while (true)
            {
                await _connectionSlots.WaitAsync(_end.Token);
                await SpliceAsync(await AcceptAsync());
            }
        }
        catch (OperationCanceledException)
        {
            // Shut down.
        }
    }

    /// <summary>
    /// Accepts a connection, retrying after errors such as an early disconnect or a lack of descriptors.
    /// </summary>
    private Task<Socket> AcceptAsync() =>
        Repeat.TryAsync(async stop => await _socket.AcceptAsync(stop), failure => failure is SocketException, int.MaxValue, PauseAfterFailure, TimeProvider.System, _end.Token);

    private async Task SpliceAsync(Socket opener)
    {
        if (await _route(opener) is not var (forward, back))
        {
            opener.Dispose();
            _connectionSlots.Release();
            return;
        }

        opener.NoDelay = true;
        var connection = new LinkConnection(opener, _target, forward, back, _port);
        var start = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _connections[connection] = RunAsync(connection, start.Task);
        start.SetResult();
    }

    /// <summary>
    /// Runs a connection and then unregisters it. Waits for the registration first, so that no stale entry remains.
    /// </summary>
    private async Task RunAsync(LinkConnection connection, Task listed)
    {
        await listed;
        try
        {
            await connection.RunAsync(_end.Token);
        }
        finally
        {
            _connections.TryRemove(connection, out _);
            connection.Dispose();
            _connectionSlots.Release();
        }
    }
}
