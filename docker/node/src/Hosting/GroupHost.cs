using Elastickv.Node.Configuration;
using Elastickv.Node.Consensus;
using Elastickv.Node.Consensus.Membership;
using Elastickv.Node.Hosting.Jobs;
using Elastickv.Node.Hosting.Startup;
using Elastickv.Node.Redis.Commands;
using Elastickv.Node.Redis.Protocol;
using Elastickv.Node.Shards;
using Elastickv.Node.StateMachine.Writers;
using Elastickv.Node.Transport;
using Elastickv.Node.Transport.Peers;

namespace Elastickv.Node.Hosting;

/// <summary>One Raft group of a node: its files, its loop and its port.</summary>
internal sealed class GroupHost : IAsyncDisposable
{
    private readonly CommandExecutor _executor = new(RespLimits.Default, FrontEndCommands.All);
    private readonly PeerTransport _transport;
    private readonly Shard? _shard;

    /// <param name="first">The default group, which has opened the keys; null for that group itself.</param>
    /// <param name="settled">Called on the loop's thread after all pending work.</param>
    public GroupHost(NodeOptions options, NodeParts node, GroupHost? first, Action settled)
    {
        Options = options;
        GroupEngine.RequireLogOrMembers(options);
        DataDirectory.RequireSameLayout(options);
        DataDirectory.Ensure(options.DataDirectory);
        node.Seams.MarkEngine(options.DataDirectory, directory => EngineMarker.Ensure(directory, options.KeyFormat));
        var members = MemberList.Load(options);
        var settings = new EngineSettings
        {
            Options = options,
            Members = members,
            Executor = _executor,
            Seams = node.Seams,
            Log = node.Log,
            Counters = Counters,
            Time = node.Time,
            Clock = node.Clock,
            Random = new Random(node.Random.Next()),
            Settled = settled + (() => _shard?.Settled()),
        };
        Engine = GroupEngine.Open(settings, node.Encryption, first?.Engine.Cipher);
        Consensus = node.Seams.Group(Engine.Group);
        MemberList.Save(options, members);
        Rewrite = Engine.Rewrite is not { } steps ? null : new RewriteJob(Engine.Group, steps, node.Log, node.Time)
        {
            MayEncrypt = () =>
                !node.Seams.RewriteAwaitsRegistration || (first ?? this).Engine.Cipher!.IsStorageWriterRegistered,
        };

        var keys = new KeyGate(Engine.Cipher, (first ?? this).Consensus, node.Rpc);
        var leader = new ShardLeaderCalls(Consensus, node.Clock, keys);
        _shard = new Shard(options.GroupId, Engine.Store, Consensus, leader, node.Rpc);
        Endpoint = new KestrelEndpoint(options.Address);
        if (options.Groups.Length > 1)
            Endpoint.MapService(leader);
        _transport = CreateTransport(members, keys, node);
        _transport.MapTo(Endpoint);
    }

    public NodeOptions Options { get; }

    public GroupEngine Engine { get; }

    public IConsensus Consensus { get; }

    public RaftCounters Counters { get; } = new();

    public KestrelEndpoint Endpoint { get; }

    /// <summary>The re-encryption job; null if encryption is disabled.</summary>
    public RewriteJob? Rewrite { get; }

    public IShard Shard => _shard!;

    /// <summary>Starts the Raft loop, but not the <see cref="Endpoint"/>.</summary>
    public void Run() => Engine.Run(_transport, logsHalt: Options.Profile == NodeProfile.Reference);

    /// <summary>Closes the port and waits for the peers' streams, which Raft goes on using unless halted.</summary>
    public async Task DrainAsync(CancellationToken cancellationToken)
    {
        if (Engine.Ended.IsCompleted)
            await _transport.HaltAsync();
        await Endpoint.DrainAsync(cancellationToken);
    }

    public async ValueTask DisposeAsync()
    {
        if (Rewrite is not null)
            await Rewrite.DisposeAsync();
        await _transport.DisposeAsync();
        await Endpoint.DisposeAsync();
        await Engine.DisposeAsync();
        _executor.Dispose();
    }

    private PeerTransport CreateTransport(Members members, KeyGate keys, NodeParts node)
    {
        var reception = Options.IsDefaultGroup
            ? new SnapshotReception(Engine.Group.ReceiveSnapshot, Engine.Cipher, members, node.Rpc, node.Seams)
            : new SnapshotReception(Engine.Group.ReceiveSnapshot, null, members, node.Rpc, node.Seams)
            {
                Admit = (leader, token) => node.Seams.AdmitsGroupSnapshot(keys, leader, token),
            };
        return new PeerTransport(
            Engine.Identity,
            (uint)Options.Tuning.ElectionTimeoutMs,
            members.AddressOf,
            Options.IsDefaultGroup ? Engine.Group : node.Seams.GroupMessages(keys, Engine.Group),
            Engine.SnapshotDirectory,
            reception.AcceptAsync,
            Counters)
        {
            Redial = Options.Profile == NodeProfile.Upstream ? CreateBackoff : null,
        };
    }

    private RedialBackoff CreateBackoff(ulong peer) =>
        new(() => Consensus.Status.Members.Any(member => NodeIdentity.Of(member.Id).FullId == peer), Random.Shared);
}
