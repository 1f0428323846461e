using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using Elastickv.Node.Configuration;
using Elastickv.Node.Consensus;
using Elastickv.Node.Redis.Configuration;
using Elastickv.Node.Redis.Dialects;
using Elastickv.Node.Redis.Forwarding;
using Elastickv.Node.Redis.Metrics;
using Elastickv.Node.Redis.PubSub;
using Elastickv.Node.Redis.Requests;
using Elastickv.Node.Redis.Routing;
using Elastickv.Node.Redis.Sessions;
using Elastickv.Node.StateMachine;
using Elastickv.Node.Storage.Mvcc;

namespace Elastickv.Node.Redis;

/// <summary>The Redis front end of a node (spec §13): RESP2 on <c>--redisAddress</c>.</summary>
public sealed class RedisServer : IAsyncDisposable
{
    private const int Backlog = 512;

    private readonly RedisServerOptions _options;
    private readonly LeaderForwarder _forwarder;
    private readonly SessionServices _services;
    private readonly Action<string> _log;
    private readonly CancellationTokenSource _stop = new();
    private readonly ConcurrentDictionary<Session, Task> _sessions = new();
    private Socket? _listener;
    private Task _accepting = Task.CompletedTask;
    private long _lastId;

    /// <param name="log">Receives errors that are not reported to a client.</param>
    public RedisServer(
        RedisServerOptions options, IConsensus consensus, ISnapshotStore store, ITimestampSource clock, RedisMetrics metrics, TimeProvider time, Action<string> log)
        : this(options, consensus, consensus, consensus, RouteOutcome.Failed, store, clock, metrics, time, log)
    {
    }

    /// <param name="readers">The group used to confirm leadership for reads.</param>
    /// <param name="forwarded">The group used for writes forwarded by other nodes.</param>
    /// <param name="afterLoss">Decides the outcome of a forwarded request whose reply was lost.</param>
    internal RedisServer(
        RedisServerOptions options, IConsensus consensus, IConsensus readers, IConsensus forwarded, Func<string, RouteOutcome> afterLoss, ISnapshotStore store, ITimestampSource clock,
        RedisMetrics metrics, TimeProvider time, Action<string> log)
    {
        RedisDialect dialect = RedisDialect.Of(options.Profile);
        _options = dialect.Configure(options);
        _log = log;
        _forwarder = new LeaderForwarder(_options, afterLoss);
        var fence = new ReadFence(readers, metrics, _options.FenceLimit);
        var local = new LocalLeader(consensus, forwarded, store, clock, fence, _options, time);
        var router = new CommandRouter(consensus, local, _forwarder, _options, dialect, time, _stop.Token);
        _services = new SessionServices(
            readers,
            local,
            router,
            new BlockingCommands(router, dialect, time),
            new Publisher(consensus, _forwarder, _options),
            new NodeInfo(consensus, _options, () => _sessions.Count),
            metrics,
            _options,
            dialect);
    }

    /// <summary>The bound address, including any dynamically assigned port. Valid after <c>Start</c>.</summary>
    public IPEndPoint LocalEndPoint => (IPEndPoint)_listener!.LocalEndPoint!;

    /// <summary>The command router, shared with this node's other front ends.</summary>
    internal CommandRouter Router => _services.Router;

    /// <exception cref="FormatException">The address is malformed.</exception>
    /// <exception cref="SocketException">The port is taken or not permitted.</exception>
    public void Start()
    {
        IPEndPoint endPoint = HostPort.Resolve(_options.Address);
        _listener = new Socket(endPoint.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
        _listener.Bind(endPoint);
        _listener.Listen(Backlog);
        _accepting = AcceptAsync(_listener);
    }

    public async ValueTask DisposeAsync()
    {
        _listener?.Dispose();
        await _accepting;
        await _stop.CancelAsync();
        foreach (Session session in _sessions.Keys)
            session.Close();
        await Task.WhenAll(_sessions.Values);
        _forwarder.Dispose();
        _stop.Dispose();
    }

    private async Task AcceptAsync(Socket listener)
    {
        while (true)
        {
            Socket socket;
            try
            {
                socket = await listener.AcceptAsync();
            }
            catch (Exception e) when (e is ObjectDisposedException or SocketException { SocketErrorCode: SocketError.OperationAborted })
            {
                return;
            }
            catch (SocketException e)
            {
                // A connection that died before it was accepted, or no descriptors left: the listener itself is well.
                _log($"redis: accept: {e.Message}");
                await Task.Delay(TimeSpan.FromMilliseconds(10));
                continue;
            }

            Admit(socket);
        }
    }

    private void Admit(Socket socket)
    {
        if (_sessions.Count >= _options.Limits.MaxConnections)
        {
            _log("redis: too many connections");
            socket.Dispose();
            return;
        }

        if (HasTooManyConnections(socket))
        {
            using (socket)
                socket.Send("-ERR max connections per client exceeded\r\n"u8, SocketFlags.None, out _);

            return;
        }

        socket.NoDelay = true;
        var session = new Session(socket, _services, Interlocked.Increment(ref _lastId));
        var started = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _sessions[session] = ServeAsync(session, started.Task);
        started.SetResult();
    }

    private bool HasTooManyConnections(Socket socket)
    {
        int most = _options.ConnectionsPerClient;
        IPAddress? client = Session.AddressOf(socket);
        return most > 0 && _sessions.Count >= most
            && _sessions.Keys.Count(session => Equals(session.Address, client)) >= most;
    }

    private async Task ServeAsync(Session session, Task started)
    {
        await started;
        try
        {
            await session.RunAsync();
        }
        catch (Exception e) when (e is SocketException or ObjectDisposedException)
        {
            // The client went away; whether its last command took effect is for it to find out.
        }
        catch (Exception e)
        {
            // Closing the connection signals an indeterminate outcome to the client.
            _log($"redis: connection closed: {e.GetType().Name}: {e.Message}");
        }
        finally
        {
            _sessions.TryRemove(session, out _);
            session.Dispose();
        }
    }
}
