using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Clusters.Keys;
using Elastickv.Proto;

namespace Elastickv.Jepsen.Harness.Tests.Fakes;

/// <summary>The admin services of a <see cref="MemoryCluster"/>.</summary>
internal sealed class MemoryControl(MemoryCluster cluster) : IClusterControl
{
    /// <summary>Answers of the next mutating calls: an exception that is thrown instead of, or, if <c>After</c>, in spite of the effect.</summary>
    public Queue<(GrpcException Error, bool After)> Trouble { get; } = new();

    /// <summary>Every mutating call with its payload.</summary>
    public List<string> Calls { get; } = [];

    /// <summary>The epoch under which the leader is registered, for every key.</summary>
    public uint? RegisteredEpoch { get; set; }

    /// <summary>Whether a leader that is asked to hand over does so.</summary>
    public bool HandsOver { get; set; } = true;

    /// <summary>How far a node says it is.</summary>
    public Func<INode, LogPosition> Position { get; set; } = _ => new LogPosition(Math.Max(1, cluster.Sidecar.Index), Math.Max(1, cluster.Sidecar.Index));

    /// <summary>The Raft groups that acknowledge no write.</summary>
    public HashSet<int> StuckGroups { get; } = [];

    public bool WasWritten { get; private set; }
    public Task<INode?> FindLeaderAsync(TimeSpan limit, CancellationToken cancellationToken) => Task.FromResult<INode?>(cluster.Leader);

    public async Task<LogPosition> GetPositionAsync(INode node, TimeSpan limit, CancellationToken cancellationToken)
    {
        await Task.Yield();
        return Position(node);
    }

    public Task TransferLeadershipAsync(INode leader, TimeSpan limit, CancellationToken cancellationToken)
    {
        Calls.Add($"transfer {leader.Id}");
        if (HandsOver)
            cluster.Successor = cluster.Nodes.FirstOrDefault(node => node.Id != leader.Id && node.State == NodeState.Running)?.Id;
        return Task.CompletedTask;
    }

    public Task TransferLeadershipAsync(INode leader, Member successor, TimeSpan limit, CancellationToken cancellationToken)
    {
        Calls.Add($"transfer {leader.Id} {successor.Id}");
        if (cluster.Nodes.Any(node => node.Id == successor.Id && node.State == NodeState.Paused))
            return Task.FromException(new GrpcException(GrpcStatus.DeadlineExceeded, "no answer"));
        cluster.Successor = successor.Id;
        return Task.CompletedTask;
    }

    /// <summary>Who belongs to the group.</summary>
    public List<Member> Members { get; } = [.. cluster.Nodes.Select(node => new Member(node.Id, $"{node.Id}:1", IsLearner: false))];

    public async Task<IReadOnlyList<Member>> GetMembersAsync(INode node, TimeSpan limit, CancellationToken cancellationToken)
    {
        await Task.Yield();
        return [.. Members];
    }

    public Task AddMemberAsync(INode leader, Member member, TimeSpan limit, CancellationToken cancellationToken) =>
        ChangeMembers($"add {(member.IsLearner ? "learner" : "voter")} {member.Id}", () => Members.Add(member));

    public Task PromoteAsync(INode leader, string id, TimeSpan limit, CancellationToken cancellationToken) =>
        ChangeMembers(
            $"promote {id}",
            () => Members[Members.FindIndex(member => member.Id == id)] =
                Members.First(member => member.Id == id) with { IsLearner = false });

    public Task RemoveMemberAsync(INode leader, string id, TimeSpan limit, CancellationToken cancellationToken) =>
        ChangeMembers($"remove {id}", () => Members.RemoveAll(member => member.Id == id));

    public Task<CapabilityReport> GetCapabilityAsync(INode node, TimeSpan limit, CancellationToken cancellationToken) =>
        node.State == NodeState.Running
            ? Task.FromResult(new CapabilityReport { EncryptionCapable = true, FullNodeId = FullNodeId.Of(node.Id) })
            : throw new GrpcException(GrpcStatus.Unavailable, $"{node.Id} is not there");

    public Task<SidecarStateReport> GetSidecarStateAsync(INode node, TimeSpan limit, CancellationToken cancellationToken)
    {
        var sidecar = cluster.Sidecar;
        if (sidecar.Index == 0)
            throw new GrpcException(GrpcStatus.FailedPrecondition, "no sidecar");
        var report = new SidecarStateReport
        {
            ActiveStorageId = sidecar.Storage,
            ActiveRaftId = sidecar.Raft,
            StorageEnvelopeActive = sidecar.StorageEnvelope,
            RaftEnvelopeCutoverIndex = sidecar.RaftCutover,
            LatestAppliedIndex = sidecar.Index,
        };
        if (RegisteredEpoch is { } epoch)
        {
            report.WriterRegistryForCaller.Add(sidecar.Storage, epoch);
            report.WriterRegistryForCaller.Add(sidecar.Raft, epoch);
        }

        return Task.FromResult(report);
    }

    /// <summary>Whether a node is registered as a writer.</summary>
    public Func<INode, bool> IsRegistered { get; set; } = _ => true;

    public async Task<bool> IsRegisteredAsync(INode leader, INode writer, TimeSpan limit, CancellationToken cancellationToken)
    {
        await Task.Yield();
        return IsRegistered(writer);
    }

    /// <summary>The methods of EncryptionAdmin that the nodes lack.</summary>
    public HashSet<string> Unimplemented { get; } = [];

    public Task<bool> ImplementsAsync(INode node, string method, TimeSpan limit, CancellationToken cancellationToken) =>
        Task.FromResult(!Unimplemented.Contains(method));

    /// <summary>How long the next write takes; null if it is not acknowledged.</summary>
    public Func<TimeSpan?> WriteTime { get; set; } = () => TimeSpan.FromMilliseconds(1);

    public Task<TimeSpan?> TimeWriteAsync(INode node, TimeSpan limit, CancellationToken cancellationToken) => Task.FromResult(WriteTime());

    public Task<ResyncSidecarResponse?> ResyncSidecarAsync(INode leader, string id, TimeSpan limit, CancellationToken cancellationToken)
    {
        var response = new ResyncSidecarResponse { LeaderLatestAppliedIndex = Position(leader).Applied };
        if (RegisteredEpoch is { } epoch)
            response.WriterRegistryForCaller.Add(cluster.Sidecar.Storage, epoch);
        return Task.FromResult<ResyncSidecarResponse?>(response);
    }

    public Task BootstrapAsync(
        INode leader, DataKey storage, DataKey raft, IReadOnlyList<WriterRegistryEntry> writers, TimeSpan limit, CancellationToken cancellationToken) =>
        Mutate($"bootstrap {Convert.ToHexString(storage.Wrapped.Span)} {writers.Count}", sidecar => sidecar with { Storage = storage.Id, Raft = raft.Id });

    public Task RotateAsync(
        INode leader,
        RotateDEKRequest.Types.Purpose purpose,
        DataKey key,
        WriterRegistryEntry proposer,
        TimeSpan limit,
        CancellationToken cancellationToken) =>
        Mutate($"rotate {purpose}", sidecar => purpose == RotateDEKRequest.Types.Purpose.Storage ? sidecar with { Storage = key.Id } : sidecar with { Raft = key.Id });

    public Task EnableStorageEnvelopeAsync(INode leader, WriterRegistryEntry proposer, TimeSpan limit, CancellationToken cancellationToken) =>
        Mutate($"enable-storage epoch {proposer.LocalEpoch}", sidecar => sidecar with { StorageEnvelope = true });

    public Task EnableRaftEnvelopeAsync(INode leader, WriterRegistryEntry proposer, TimeSpan limit, CancellationToken cancellationToken) =>
        Mutate($"enable-raft epoch {proposer.LocalEpoch}", sidecar => sidecar with { RaftCutover = sidecar.Index + 10 });

    public Task RewrapAsync(INode leader, TimeSpan limit, CancellationToken cancellationToken) => Mutate("rewrap", sidecar => sidecar);

    /// <summary>How often each node is asked before it has finished its rewrite.</summary>
    public int RewriteSteps { get; set; }

    public async Task<RewriteValuesResponse> RewriteAsync(INode node, TimeSpan limit, CancellationToken cancellationToken)
    {
        await Mutate($"rewrite {node.Id}", sidecar => sidecar);
        return new RewriteValuesResponse { Finished = RewriteSteps-- <= 0 };
    }

    public Task<RewriteValuesResponse> RewriteAsync(
        INode node, uint rowsPerSecond, TimeSpan limit, CancellationToken cancellationToken) =>
        Task.FromResult(new RewriteValuesResponse { Rewritten = rowsPerSecond });

    public Task RegisterWriterAsync(
        INode leader, uint key, string id, TimeSpan limit, CancellationToken cancellationToken) =>
        ChangeMembers($"register {id} {key}", () => { });

    public Task RetireAsync(INode leader, uint key, TimeSpan limit, CancellationToken cancellationToken) => Mutate($"retire {key}", sidecar => sidecar);

    /// <summary>What every change of the members ends with.</summary>
    public Exception? EndlessTrouble { get; set; }

    private Task ChangeMembers(string call, Action change)
    {
        Calls.Add(call);
        if (EndlessTrouble is { } endless)
            return Task.FromException(endless);
        var hasTrouble = Trouble.TryDequeue(out var trouble);
        if (!hasTrouble || trouble.After)
            change();
        return hasTrouble ? throw trouble.Error : Task.CompletedTask;
    }

    private Task Mutate(string call, Func<MemoryCluster.MemorySidecar, MemoryCluster.MemorySidecar> change)
    {
        Calls.Add(call);
        var hasTrouble = Trouble.TryDequeue(out var trouble);
        if (!hasTrouble || trouble.After)
            cluster.Apply(change);
        return hasTrouble ? throw trouble.Error : Task.CompletedTask;
    }

    Task<bool> IClusterControl.TryWriteAsync(INode node, int group, TimeSpan limit, CancellationToken cancellationToken)
    {
        WasWritten = true;
        return Task.FromResult(node.State == NodeState.Running && !StuckGroups.Contains(group));
    }

    Task<bool> IClusterControl.SplitRangeAsync(INode leader, string key, TimeSpan limit, CancellationToken cancellationToken) =>
        Task.FromResult(true);
}
