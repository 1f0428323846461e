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
using Elastickv.Node.RawKv;
using Elastickv.Node.Redis;
using Elastickv.Node.Redis.Commands;
using Elastickv.Node.Redis.Configuration;
using Elastickv.Node.Redis.Metrics;
using Elastickv.Node.Redis.Protocol;
using Elastickv.Node.Seams;
using Elastickv.Node.Shards;
using Elastickv.Node.StateMachine.Rollout;
using Elastickv.Node.Storage.Rows;
using Elastickv.Node.Transport;
using Elastickv.Node.Transport.Rpc;

namespace Elastickv.Node.Hosting;

/// <summary>
/// Composes a node's components and starts them in the order of spec §10.1. All startup guards run before any listener
/// opens.
/// </summary>
public sealed class NodeHost : IAsyncDisposable
{
    /// <summary>Timeout of a capability request to one member (spec §8.1).</summary>
    private static readonly TimeSpan ProbeLimit = TimeSpan.FromSeconds(5);

    private readonly List<GroupHost> _groups = [];
    private readonly RpcClient _rpc = new() { IsPeer = true };

    /// <summary>Registrations have their own connection, so that a late reply holds up no client's write.</summary>
    private readonly RpcClient _registrationRpc = new() { IsPeer = true };

    private readonly List<EncryptionAdminService> _admins = [];
    private readonly Coordinator? _coordinator;
    private readonly RedisServer _redis;
    private readonly List<HttpEndpoint> _frontEnds = [];
    private readonly CommandExecutor _executor = new(RespLimits.Default, FrontEndCommands.All);
    private readonly WriterRegistrar? _registrar;
    private readonly HttpEndpoint? _metrics;
    private readonly StartupRotation? _startupRotation;
    private readonly Task _stopped;
    private readonly NodeSeams _seams;
    private readonly CancellationTokenSource _stop = new();
    private Task _joining = Task.CompletedTask;
    private Task _recovering = Task.CompletedTask;

    private NodeHost(NodeOptions options, NodeLog log, TimeProvider time, Random random, NodeSeams seams)
    {
        MetricsServer.Check(options.MetricsAddress, options.MetricsToken);
        if (options.PprofAddress.Length > 0)
            _frontEnds.Add(ProfileServer.At(options.PprofAddress, options.PprofToken));
        var parts = new NodeParts(EncryptionStart.Check(options, seams), seams, log, time, random, _rpc);
        _groups.Add(new GroupHost(options, parts, null, seams.RegistersAtOnce ? () => _registrar?.WakeIfChanged() : () => { }));
        foreach (var other in options.PerGroup.Skip(1))
            _groups.Add(new GroupHost(other, parts, _groups[0], () => { }));
        (Consensus, _seams) = (_groups[0].Consensus, seams);
        Ended = _stopped = Task.WhenAny(_groups.Select(group => group.Engine.Ended)).Unwrap();
        _registrar = CreateRegistrar(parts);
        _coordinator = _groups.Count > 1 ? CreateCoordinator(options, parts) : null;

        var view = new EncryptionView(options, Cipher, _groups) { CountedRows = seams.CountedRows };
        foreach (var group in _groups)
        {
            if (_admins is [] || !seams.PortsShareAdminLock)
                _admins.Add(new(Consensus, view, new CapabilityProbe(_rpc, ProbeLimit), time, seams.Admin));
            MapAdminServices(group, _admins[^1], view, time);
        }

        _startupRotation = CreateStartupRotation(options, parts);
        var redis = new RedisServerOptions
        {
            Address = options.RedisAddress,
            RedisByRaftAddress = options.RedisByRaftAddress,
            Inner = FrontEndCommands.All,
            Profile = options.Profile,
            Seams = seams.Protocols,
            Shards = _coordinator,
        };
        if (options.Profile == NodeProfile.Upstream)
            redis = redis with { InnerReadFailed = (request, error) => FrontEnds.LogHiddenError(request, error, log) };
        var metrics = new RedisMetrics(time);
        var clients = seams.Clients(Consensus);
        _redis = new RedisServer(
            redis,
            clients,
            seams.Readers(clients),
            seams.Forwarded(clients),
            seams.AfterLostForward,
            seams.Reads(_groups[0].Engine.Store),
            parts.Clock,
            metrics,
            time,
            log.Write);
        _frontEnds.AddRange(FrontEnds.Create(options, _redis.Router, seams.JsonServices));
        MapDataServices(options, seams);
        if (options.MetricsAddress.Length > 0)
            _metrics = MetricsServer.At(
                options.MetricsAddress,
                options.MetricsToken,
                new NodeMetrics(Consensus, _groups[0].Counters, seams.Admin.Measuring(view), metrics)
                {
                    OmitsZeroFailures = options.Profile == NodeProfile.Upstream,
                });
    }

    private void MapDataServices(NodeOptions options, NodeSeams seams)
    {
        var raw = new RawStore(_redis.Router) { Ready = _startupRotation?.ClientsAdmitted ?? Task.CompletedTask };
        foreach (var endpoint in _groups.Select(group => group.Endpoint))
        {
            endpoint.MapService(
                new RawKvCalls(raw, Consensus, _rpc, seams.RawForward)
                {
                    ScanShows = seams.RawScanShows,
                    HidesCauses = options.Profile == NodeProfile.Upstream,
                });
            endpoint.MapService(
                new DistributionCalls(raw, Consensus, options.Ranges) { AllowsSplits = options.AllowsSplits });
        }
    }

    /// <summary>The default group's raw row store.</summary>
    internal RowStore Rows => _groups[0].Engine.Rows;

    /// <summary>The loaded keys; null if encryption is disabled.</summary>
    internal NodeCipher? Cipher => _groups[0].Engine.Cipher;

    /// <summary>The Raft groups, the default group first.</summary>
    internal IReadOnlyList<GroupHost> Groups => _groups;

    /// <summary>The cross-group transaction coordinator; null with a single group.</summary>
    internal Coordinator? Coordinator => _coordinator;

    public IConsensus Consensus { get; }

    /// <summary>Where Raft and gRPC listen.</summary>
    public IPEndPoint LocalEndPoint => _groups[0].Endpoint.LocalEndPoint;

    public IPEndPoint RedisEndPoint => _redis.LocalEndPoint;

    /// <summary>Where <c>/metrics</c> is served, or null without <c>--metricsAddress</c>.</summary>
    public IPEndPoint? MetricsEndPoint => _metrics?.LocalEndPoint;

    /// <summary>A task that faults with an <see cref="EngineStoppedException"/> when the node must halt.</summary>
    public Task Ended { get; private set; }

    /// <param name="random">Seeded source of election timeouts.</param>
    /// <exception cref="Exception">The start is refused; the message says why. No listener is open.</exception>
    public static Task<NodeHost> StartAsync(NodeOptions options, NodeLog log, TimeProvider time, Random random) => StartAsync(options, log, time, random, NodeSeams.Correct);

    /// <summary>Starts a node with replaced components, such as planted defects.</summary>
    /// <inheritdoc cref="StartAsync(NodeOptions, NodeLog, TimeProvider, Random)"/>
    internal static async Task<NodeHost> StartAsync(NodeOptions options, NodeLog log, TimeProvider time, Random random, NodeSeams seams)
    {
        var host = new NodeHost(options, log, time, random, seams);
        try
        {
            foreach (var group in host._groups)
            {
                group.Run();
                if (group.Options.IsDefaultGroup)
                    await host.RegisterAloneAsync();
                await group.Endpoint.StartAsync(CancellationToken.None);
            }
            host._recovering = host._coordinator?.RecoverAsync(host._stop.Token) ?? Task.CompletedTask;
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

    /// <summary>
    /// Begins a graceful stop with the given handover. A stopping node that is elected no longer rotates its keys.
    /// </summary>
    internal async Task BeginStopAsync(Func<Task> handOver)
    {
        if (_startupRotation is not null)
            await _startupRotation.CancelAsync();
        await _seams.HandOver(_groups[0].Options, Cipher, handOver);
    }

    /// <summary>Closes every port but those of the Raft groups.</summary>
    internal async Task CloseClientPortsAsync()
    {
        if (_stop.IsCancellationRequested)
            return;
        await _stop.CancelAsync();
        await Task.WhenAll(_joining, _recovering).ContinueWith(_ => { }, TaskScheduler.Default);
        foreach (var frontEnd in _frontEnds)
            await frontEnd.DisposeAsync();
        await _redis.DisposeAsync();
        if (_metrics is not null)
            await _metrics.DisposeAsync();
    }

    public async ValueTask DisposeAsync()
    {
        await CloseClientPortsAsync();
        if (_startupRotation is not null)
            await _startupRotation.DisposeAsync();
        if (_registrar is not null)
            await _registrar.DisposeAsync();
        foreach (var group in _groups)
            await group.DisposeAsync();
        _admins.ForEach(admin => admin.Dispose());
        _executor.Dispose();
        _rpc.Dispose();
        _registrationRpc.Dispose();
        _stop.Dispose();
    }

    private WriterRegistrar? CreateRegistrar(NodeParts parts) => Cipher is not { } cipher
        ? null
        : new WriterRegistrar(cipher, Consensus, _registrationRpc, parts.Log)
        {
            LogsAsUpstream = _groups[0].Options.Profile == NodeProfile.Upstream,

            // Not the wall clock, which may jump.
            Due = () => parts.Seams.Registrations(cipher, Consensus.Status, parts.Time.GetElapsedTime(0)),
        };

    private StartupRotation? CreateStartupRotation(NodeOptions options, NodeParts parts)
    {
        if (!options.RotatesOnStartup || !parts.Seams.Start.RotatesIfAsked || Cipher is not { } cipher)
            return null;
        var rotation = new StartupRotation(cipher, Consensus, _admins[0].Rotation, parts.Log, parts.Time)
        {
            CountsFromLeadership = options.Profile == NodeProfile.Upstream,
            ServiceFailed = error => parts.Seams.Start.RotationFailed(options.RaftId, error, parts.Log),
        };
        _admins[0].IsStartupRotationPending = () => rotation.IsPending;
        return rotation;
    }

    private Coordinator CreateCoordinator(NodeOptions options, NodeParts parts) => new(
        _groups.Select(group => parts.Seams.Shard(group.Shard)).ToDictionary(shard => shard.Id),
        new ShardMap(options.Ranges),
        parts.Seams.Commands(_executor),
        new KeyGate(Cipher, Consensus, _rpc),
        parts.Clock,
        parts.Time);

    /// <summary>
    /// Maps the admin services on a group's port. RaftAdmin serves that group; EncryptionAdmin always serves the
    /// default group.
    /// </summary>
    private void MapAdminServices(GroupHost group, EncryptionAdminService admin, EncryptionView view, TimeProvider time)
    {
        var gate = admin.Membership.ForGroup(group.Consensus);
        gate.NewcomersChooseEpochs = group.Options.Tuning.SnapshotsForNewcomers;
        if (group.Options.Profile == NodeProfile.Upstream)
        {
            group.Endpoint.MapService(new UpstreamEncryptionCalls(admin, Consensus, view));
            group.Endpoint.MapService(new UpstreamRaftCalls(group.Consensus, gate, new(_rpc, view, time), time));
            return;
        }

        group.Endpoint.MapService(new EncryptionAdminCalls(admin));
        group.Endpoint.MapService(
            new RaftAdminCalls(new RaftAdminService(group.Consensus), new MembershipMethods(group.Consensus, gate)));
    }

    /// <summary>Lets a sole voter register before its port opens, and fails the start if the node halts.</summary>
    private async Task RegisterAloneAsync()
    {
        if (_registrar is not null)
            await _registrar.RegisterAloneAsync();
        if (Consensus.Status.IsShutDown)
            await _stopped;
    }

    private async Task ServeClientsAsync(NodeOptions options, NodeLog log)
    {
        if (_startupRotation is not null)
            await await Task.WhenAny(_startupRotation.WaitBeforeServingAsync(), _stopped);
        _redis.Start();
        foreach (var frontEnd in _frontEnds)
            await frontEnd.StartAsync(CancellationToken.None);
        foreach (var group in _groups)
            group.Rewrite?.Resume();
        log.Write($"node {options.RaftId} serves Raft and gRPC on {LocalEndPoint}, Redis on {RedisEndPoint}");
    }

    /// <summary>Completes when the engine stops or a joining node fails to open its client ports.</summary>
    private async Task EndOfJoinerAsync()
    {
        await Task.WhenAny(_stopped, _joining);
        await (_joining.IsFaulted ? _joining : _stopped);
    }
}
