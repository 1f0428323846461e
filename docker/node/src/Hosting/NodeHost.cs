using System.Net;
using Elastickv.Node.Admin.Client;
using Elastickv.Node.Admin.Services;
using Elastickv.Node.Admin.Upstream;
using Elastickv.Node.Configuration;
using Elastickv.Node.Consensus;
using Elastickv.Node.Hosting.Jobs;
using Elastickv.Node.Hosting.Startup;
using Elastickv.Node.Hosting.Upstream;
using Elastickv.Node.Logging;
using Elastickv.Node.Metrics;
using Elastickv.Node.Redis;
using Elastickv.Node.Redis.Commands;
using Elastickv.Node.Redis.Configuration;
using Elastickv.Node.Redis.Metrics;
using Elastickv.Node.Redis.Protocol;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine.Rollout;
using Elastickv.Node.Storage.Rows;
using Elastickv.Node.Transport;
using Elastickv.Node.Transport.Peers;
using Elastickv.Node.Transport.Rpc;

namespace Elastickv.Node.Hosting;

/// <summary>
/// A whole node: puts its rooms together and starts them in the order of spec §10.1. Whatever must be refused is refused before a listener is open.
/// </summary>
public sealed class NodeHost : IAsyncDisposable
{
    /// <summary>How long one member may take to say what it is capable of (spec §8.1).</summary>
    private static readonly TimeSpan ProbeLimit = TimeSpan.FromSeconds(5);

    private readonly GroupEngine _engine;
    private readonly RpcClient _rpc = new() { IsPeer = true };
    private readonly KestrelEndpoint _endpoint;
    private readonly PeerTransport _transport;
    private readonly RedisServer _redis;
    private readonly List<HttpEndpoint> _frontEnds = [];
    private readonly CommandExecutor _executor;
    private readonly WriterRegistrar? _registrar;
    private readonly EncryptionAdminService _encryptionAdmin;
    private readonly HttpEndpoint? _metrics;
    private readonly RewriteJob? _rewrite;
    private readonly StartupRotation? _startupRotation;
    private readonly CancellationTokenSource _stop = new();
    private Task _joining = Task.CompletedTask;

    private NodeHost(NodeOptions options, NodeLog log, TimeProvider time, Random random, NodeSeams seams)
    {
        MetricsServer.Check(options.MetricsAddress, options.MetricsToken);
        var encryption = EncryptionStart.Check(options, seams);
        GroupEngine.RequireOrigin(options);
        DataDirectory.Ensure(options.DataDirectory);
        EngineMarker.Ensure(options.DataDirectory);
        var members = MemberList.Load(options);
        _executor = new CommandExecutor(RespLimits.Default, FrontEndCommands.All);
        var counters = new RaftCounters();
        _engine = GroupEngine.Open(
            new EngineSettings
            {
                Options = options,
                Members = members,
                Executor = _executor,
                Seams = seams,
                Log = log,
                Counters = counters,
                Time = time,
                Random = random,
                Settled = seams.RegistersAtOnce ? () => _registrar?.Poke() : () => { },
            },
            encryption);
        Consensus = seams.Group(_engine.Group);
        Ended = _engine.Ended;
        MemberList.Save(options, members);
        _registrar = _engine.Cipher is { } cipher ? new WriterRegistrar(cipher, Consensus, _rpc, log) : null;
        _endpoint = new KestrelEndpoint(options.Address);
        _transport = new PeerTransport(
            _engine.Identity, (uint)options.Tuning.ElectionTimeoutMs, members.AddressOf, _engine.Group, _engine.SnapshotDirectory,
            new SnapshotReception(_engine.Group.ReceiveSnapshot, _engine.Cipher, members, _rpc, seams).AcceptAsync, counters);
        _transport.MapTo(_endpoint);
        _rewrite = _engine.Rewrite is { } steps ? new RewriteJob(_engine.Group, steps, log, time) : null;
        var view = new EncryptionView(options, _engine.Cipher, _engine.Store.Rows, _rewrite);
        _encryptionAdmin = new EncryptionAdminService(Consensus, view, new CapabilityProbe(_rpc, ProbeLimit), time, seams.Admin);
        MapAdminServices(options, view, time);
        if (options.RotatesOnStartup && _engine.Cipher is { } rotating)
        {
            _startupRotation = new StartupRotation(rotating, Consensus, _encryptionAdmin.Rotation, log, time);
            _encryptionAdmin.IsStartupRotationPending = () => _startupRotation.IsPending;
        }

        var redis = new RedisServerOptions
        {
            Address = options.RedisAddress,
            RedisByRaftAddress = options.RedisByRaftAddress,
            Inner = FrontEndCommands.All,
            Profile = options.Profile,
            Seams = seams.Protocols,
        };
        var metrics = new RedisMetrics(time);
        var clients = seams.Clients(Consensus);
        _redis = new RedisServer(redis, clients, seams.Readers(clients), seams.Forwarded(clients), seams.AfterLostForward, seams.Reads(_engine.Store), _engine.Clock, metrics, time, log.Write);
        _frontEnds.AddRange(FrontEnds.Create(options, _redis.Router));
        if (options.MetricsAddress.Length > 0)
            _metrics = MetricsServer.At(options.MetricsAddress, options.MetricsToken, new NodeMetrics(Consensus, counters, view, metrics));
    }

    /// <summary>The raw rows.</summary>
    internal RowStore Rows => _engine.Rows;

    /// <summary>The keys in memory; null on a node that takes no part in encryption.</summary>
    internal NodeCipher? Cipher => _engine.Cipher;

    public IConsensus Consensus { get; }

    /// <summary>Where Raft and gRPC listen.</summary>
    public IPEndPoint LocalEndPoint => _endpoint.LocalEndPoint;

    /// <summary>Where Redis listens.</summary>
    public IPEndPoint RedisEndPoint => _redis.LocalEndPoint;

    /// <summary>Where <c>/metrics</c> is served, or null without <c>--metricsAddress</c>.</summary>
    public IPEndPoint? MetricsEndPoint => _metrics?.LocalEndPoint;

    /// <summary>Ends with an <see cref="EngineStoppedException"/> when the node must halt.</summary>
    public Task Ended { get; private set; }

    /// <summary>Starts a node.</summary>
    /// <param name="options">Its command line.</param>
    /// <param name="log">Takes its log.</param>
    /// <param name="time">Its clock.</param>
    /// <param name="random">Seeded source of election timeouts.</param>
    /// <exception cref="Exception">The start is refused; the message says why. No listener is open.</exception>
    public static Task<NodeHost> StartAsync(NodeOptions options, NodeLog log, TimeProvider time, Random random) => StartAsync(options, log, time, random, NodeSeams.Sound);

    /// <summary>Starts a node of other parts than a sound one.</summary>
    /// <inheritdoc cref="StartAsync(NodeOptions, NodeLog, TimeProvider, Random)"/>
    internal static async Task<NodeHost> StartAsync(NodeOptions options, NodeLog log, TimeProvider time, Random random, NodeSeams seams)
    {
        var host = new NodeHost(options, log, time, random, seams);
        try
        {
            host._engine.Run(host._transport, logsHalt: options.Profile == NodeProfile.Reference);
            await host._endpoint.StartAsync(CancellationToken.None);
            if (host._metrics is not null)
                await host._metrics.StartAsync(CancellationToken.None);
            host._registrar?.Start();
            if (options is { Profile: NodeProfile.Upstream, JoinMembers.IsEmpty: false })
            {
                host._joining = JoinWatch.RunAsync(
                    host.Consensus, () => host.ServeClientsAsync(options, log), log, time, host._stop.Token);
                host.Ended = host.EndOfJoinerAsync();
            }
            else
            {
                await host.ServeClientsAsync(options, log);
            }

            return host;
        }
        catch
        {
            await host.DisposeAsync();
            throw;
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _joining.ContinueWith(_ => { }, TaskScheduler.Default);
        foreach (var frontEnd in _frontEnds)
            await frontEnd.DisposeAsync();
        await _redis.DisposeAsync();
        if (_metrics is not null)
            await _metrics.DisposeAsync();
        if (_startupRotation is not null)
            await _startupRotation.DisposeAsync();
        if (_rewrite is not null)
            await _rewrite.DisposeAsync();
        if (_registrar is not null)
            await _registrar.DisposeAsync();
        await _transport.DisposeAsync();
        await _endpoint.DisposeAsync();
        await _engine.DisposeAsync();
        _encryptionAdmin.Dispose();
        _executor.Dispose();
        _rpc.Dispose();
        _stop.Dispose();
    }

    private void MapAdminServices(NodeOptions options, EncryptionView view, TimeProvider time)
    {
        var gate = _encryptionAdmin.Membership;
        gate.NewcomersChooseEpochs = options.Tuning.SnapshotsMembershipChanges;
        if (options.Profile == NodeProfile.Upstream)
        {
            _endpoint.MapService(new UpstreamEncryptionCalls(_encryptionAdmin, Consensus, view));
            _endpoint.MapService(new UpstreamRaftCalls(Consensus, gate, time));
            return;
        }

        _endpoint.MapService(new EncryptionAdminCalls(_encryptionAdmin));
        _endpoint.MapService(
            new RaftAdminCalls(new RaftAdminService(Consensus), new MembershipMethods(Consensus, gate)));
    }

    private async Task ServeClientsAsync(NodeOptions options, NodeLog log)
    {
        if (_startupRotation is not null)
            await _startupRotation.WaitBeforeServingAsync();
        _redis.Start();
        foreach (var frontEnd in _frontEnds)
            await frontEnd.StartAsync(CancellationToken.None);
        _rewrite?.Resume();
        log.Write($"node {options.RaftId} serves Raft and gRPC on {LocalEndPoint}, Redis on {RedisEndPoint}");
    }

    /// <summary>A joiner also ends when it cannot open its client ports.</summary>
    private async Task EndOfJoinerAsync()
    {
        await Task.WhenAny(_engine.Ended, _joining);
        await (_joining.IsFaulted ? _joining : _engine.Ended);
    }
}
