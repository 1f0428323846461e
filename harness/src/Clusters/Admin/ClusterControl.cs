using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Harness.Clusters.Features;
using Elastickv.Jepsen.Harness.Clusters.Keys;
using Elastickv.Jepsen.Harness.Clusters.Schemas;
using Elastickv.Proto;
using Google.Protobuf;

namespace Elastickv.Jepsen.Harness.Clusters.Admin;

/// <summary>The admin services of a running cluster, over gRPC.</summary>
internal sealed class ClusterControl(ICluster cluster, TimeProvider time) : IClusterControl
{
    /// <summary>The suffrage of a member without a vote.</summary>
    private const string Learner = "learner";

    private RegistrationTimer? _timer;
    private volatile bool _hasRegistry;

    bool IClusterControl.LacksRegistry => _timer is not null && !_hasRegistry;

    private int Group { get; init; } = 1;

    public IClusterControl ForGroup(int group) => new ClusterControl(cluster, time) { Group = group };

    public async Task<INode?> FindLeaderAsync(TimeSpan limit, CancellationToken cancellationToken) =>
        (await new LeaderFinder(cluster, time) { Group = Group }.WaitAsync(limit, cancellationToken))?.Node;

    public async Task<LogPosition> GetPositionAsync(INode node, TimeSpan limit, CancellationToken cancellationToken)
    {
        var status = await new RaftAdmin(Client(node)).StatusAsync(limit, cancellationToken);
        return new LogPosition(status.CommitIndex, status.AppliedIndex)
        {
            Follows = status.State == RaftAdminState.Follower && status.LeaderId.Length > 0,
            Leads = status.State == RaftAdminState.Leader,
            Term = status.Term,
            Logged = status.LastLogIndex,
            Snapshot = status.LastSnapshotIndex,
        };
    }

    public Task TransferLeadershipAsync(INode leader, TimeSpan limit, CancellationToken cancellationToken) =>
        new RaftAdmin(Client(leader)).TransferLeadershipAsync("", "", limit, cancellationToken);

    public Task TransferLeadershipAsync(INode leader, Member successor, TimeSpan limit, CancellationToken cancellationToken) =>
        new RaftAdmin(Client(leader)).TransferLeadershipAsync(successor.Id, successor.Address, limit, cancellationToken);

    public async Task<IReadOnlyList<Member>> GetMembersAsync(INode node, TimeSpan limit, CancellationToken cancellationToken)
    {
        var configuration = await new RaftAdmin(Client(node)).ConfigurationAsync(limit, cancellationToken);
        return [.. configuration.Servers.Select(server => new Member(server.Id, server.Address, server.Suffrage.Equals(Learner, StringComparison.OrdinalIgnoreCase)))];
    }

    public Task AddMemberAsync(INode leader, Member member, TimeSpan limit, CancellationToken cancellationToken) => member.IsLearner
        ? new RaftAdmin(Client(leader)).AddLearnerAsync(member.Id, member.Address, limit, cancellationToken)
        : new RaftAdmin(Client(leader)).AddVoterAsync(member.Id, member.Address, limit, cancellationToken);

    public async Task PromoteAsync(INode leader, string id, TimeSpan limit, CancellationToken cancellationToken)
    {
        var committed = (await GetPositionAsync(leader, limit, cancellationToken)).Committed;
        await new RaftAdmin(Client(leader)).PromoteLearnerAsync(id, committed, limit, cancellationToken);
    }

    public Task RemoveMemberAsync(INode leader, string id, TimeSpan limit, CancellationToken cancellationToken) =>
        new RaftAdmin(Client(leader)).RemoveServerAsync(id, limit, cancellationToken);

    public Task<CapabilityReport> GetCapabilityAsync(INode node, TimeSpan limit, CancellationToken cancellationToken) =>
        Encryption(node).GetCapabilityAsync(limit, cancellationToken);

    /// <summary>
    /// Gets a node's sidecar state. If the response has no epochs, reads them from the sidecar file, because proposing
    /// a lower epoch halts the cluster.
    /// </summary>
    public async Task<SidecarStateReport> GetSidecarStateAsync(INode node, TimeSpan limit, CancellationToken cancellationToken)
    {
        var state = await Encryption(node).GetSidecarStateAsync(limit, cancellationToken);
        if (state is { ActiveStorageId: not 0, WriterRegistryForCaller.Count: 0 })
            state.WriterRegistryForCaller.Add(await ReadEpochsAsync(node, cancellationToken));
        return state;
    }

    public async Task<bool> IsRegisteredAsync(INode leader, INode writer, TimeSpan limit, CancellationToken cancellationToken)
    {
        var known = await FindRegistryAsync(leader, writer, limit, cancellationToken);
        if (known is { ActiveStorageId: 0 })
            return true;
        var state = await GetSidecarStateAsync(leader, limit, cancellationToken);
        // The bootstrap registers every founder, so a build that reports the registry has something to report.
        foreach (var node in cluster.Nodes.TakeWhile(_ => known is not null && !_hasRegistry))
            await FindRegistryAsync(leader, node, limit, cancellationToken);
        if (known is null || !_hasRegistry)
        {
            return await LazyInitializer.EnsureInitialized(ref _timer, () => new(cluster, this, time))
                .HasElapsedAsync(writer, limit, cancellationToken);
        }

        var present = await GetCurrentEpochsAsync(writer, limit, cancellationToken);
        return IsListed(known.ActiveStorageId) && (state.RaftEnvelopeCutoverIndex == 0 || IsListed(known.ActiveRaftId));

        bool IsListed(uint key) => known.WriterRegistryForCaller.TryGetValue(key, out var epoch) && !(present.TryGetValue(key, out var own) && own > epoch);
    }

    public async Task<ResyncSidecarResponse?> ResyncSidecarAsync(
        INode leader,
        string id,
        TimeSpan limit,
        CancellationToken cancellationToken) =>
        await Encryption(leader).ResyncSidecarAsync(FullNodeId.Of(id), limit, cancellationToken);

    public async Task<bool> ImplementsAsync(INode node, string method, TimeSpan limit, CancellationToken cancellationToken)
    {
        var own = Feature.FindByCall(method) is { } feature
            ? cluster.Abilities.Features[feature].FindMethod(Role.Call)!
            : $"{Declaration.Service}.{method}";
        try
        {
            await Client(node).CallToEndAsync(own, [], limit, cancellationToken);
            return true;
        }
        catch (GrpcException exception)
        {
            return exception.Status != GrpcStatus.Unimplemented;
        }
    }

    public Task<TimeSpan?> TimeWriteAsync(INode node, TimeSpan limit, CancellationToken cancellationToken) =>
        ProbeWrite.TimeAsync(node.Redis, ProbeWrite.Key, limit, time, cancellationToken);

    public async Task<bool> TryWriteAsync(INode node, int group, TimeSpan limit, CancellationToken cancellationToken) =>
        await ProbeWrite.TimeAsync(node.Redis, ShardLayout.ProbeKey(group), limit, time, cancellationToken) is not null;

    public Task RegisterWriterAsync(
        INode leader, uint key, string id, TimeSpan limit, CancellationToken cancellationToken) =>
        Encryption(leader).RegisterWriterAsync(
            key, new WriterRegistryEntry { FullNodeId = FullNodeId.Of(id) }, limit, cancellationToken);

    public async Task<bool> SplitRangeAsync(
        INode leader, string key, TimeSpan limit, CancellationToken cancellationToken)
    {
        var at = ByteString.CopyFromUtf8(key);
        var catalogue = await Client(leader).CallAsync(
            "/Distribution/ListRoutes", new ListRoutesRequest(), ListRoutesResponse.Parser, limit, cancellationToken);
        var route = catalogue.Routes.FirstOrDefault(route =>
            route.Start.Span.SequenceCompareTo(at.Span) < 0
                && (route.End.IsEmpty || route.End.Span.SequenceCompareTo(at.Span) > 0));
        if (route is null)
            return false;
        var split = new SplitRangeRequest { ExpectedCatalogVersion = catalogue.CatalogVersion, RouteId = route.RouteId, SplitKey = at };
        await Client(leader).CallAsync(
            "/Distribution/SplitRange", split, SplitRangeResponse.Parser, limit, cancellationToken);
        return true;
    }

    public Task BootstrapAsync(
        INode leader, DataKey storage, DataKey raft, IReadOnlyList<WriterRegistryEntry> writers, TimeSpan limit, CancellationToken cancellationToken) =>
        Encryption(leader).BootstrapAsync(storage, raft, writers, limit, cancellationToken);

    public Task RotateAsync(
        INode leader,
        RotateDEKRequest.Types.Purpose purpose,
        DataKey key,
        WriterRegistryEntry proposer,
        TimeSpan limit,
        CancellationToken cancellationToken) =>
        Encryption(leader).RotateAsync(purpose, key, proposer, limit, cancellationToken);

    public Task EnableStorageEnvelopeAsync(INode leader, WriterRegistryEntry proposer, TimeSpan limit, CancellationToken cancellationToken) =>
        Encryption(leader).EnableStorageEnvelopeAsync(proposer, limit, cancellationToken);

    public Task EnableRaftEnvelopeAsync(INode leader, WriterRegistryEntry proposer, TimeSpan limit, CancellationToken cancellationToken) =>
        Encryption(leader).EnableRaftEnvelopeAsync(proposer, limit, cancellationToken);

    public Task RewrapAsync(INode leader, TimeSpan limit, CancellationToken cancellationToken) =>
        Operations(leader).RewrapAsync(limit, cancellationToken);

    public Task<RewriteValuesResponse> RewriteAsync(INode node, TimeSpan limit, CancellationToken cancellationToken) =>
        RewriteAsync(node, rowsPerSecond: 0, limit, cancellationToken);

    public Task<RewriteValuesResponse> RewriteAsync(
        INode node, uint rowsPerSecond, TimeSpan limit, CancellationToken cancellationToken) =>
        Operations(node).RewriteAsync(rowsPerSecond, limit, cancellationToken);

    public Task RetireAsync(INode leader, uint key, TimeSpan limit, CancellationToken cancellationToken) =>
        Operations(leader).RetireAsync(key, limit, cancellationToken);

    public async Task<ProtoJson?> DescribeAsync(INode node, TimeSpan limit, CancellationToken cancellationToken)
    {
        var (schema, reflection) = (new ProtoJson(), new ServerReflection(Client(node), limit));
        try
        {
            foreach (var service in await reflection.ListServicesAsync(cancellationToken))
                await reflection.DescribeAsync(service, schema, cancellationToken);
            return schema;
        }
        catch (GrpcException)
        {
            return null;
        }
    }

    /// <summary>Returns a node's epoch for each key, from its capability report or else its sidecar.</summary>
    private async Task<IReadOnlyDictionary<uint, uint>> GetCurrentEpochsAsync(INode node, TimeSpan limit, CancellationToken cancellationToken)
    {
        var reported = (await GetCapabilityAsync(node, limit, cancellationToken)).LocalEpochsById;
        return reported.Count > 0 ? reported : await ReadEpochsAsync(node, cancellationToken);
    }

    private static async Task<Dictionary<uint, uint>> ReadEpochsAsync(INode node, CancellationToken stop) =>
        SidecarContent.Parse(await node.ReadSidecarAsync(stop))?.Keys
            .ToDictionary(key => key.Key, key => (uint)key.Value.LocalEpoch) ?? [];

    /// <summary>
    /// Queries the leader for a writer's registry entries. Returns null if the build lacks <c>ResyncSidecar</c>.
    /// </summary>
    private async Task<ResyncSidecarResponse?> FindRegistryAsync(
        INode leader, INode writer, TimeSpan limit, CancellationToken stop)
    {
        try
        {
            var known = await ResyncSidecarAsync(leader, writer.Id, limit, stop);
            if (known is { WriterRegistryForCaller.Count: > 0 })
                _hasRegistry = true;
            return known;
        }
        catch (GrpcException error) when (error.Status == GrpcStatus.Unimplemented)
        {
            return null;
        }
    }

    private EncryptionAdmin Encryption(INode node) => new(Client(node));

    private FeatureCalls Operations(INode node) => new(node, Client(node), cluster.Abilities.Features, time);

    private GrpcClient Client(INode node) => new(node.GroupAdmins[Group - 1], time);
}
