using Elastickv.Jepsen.Harness.Clusters.Keys;
using Elastickv.Jepsen.Harness.Clusters.Schemas;
using Elastickv.Proto;

namespace Elastickv.Jepsen.Harness.Clusters.Admin;

/// <summary>The admin services of a cluster, as an operator uses them. Every call that does not say otherwise throws <see cref="GrpcException"/> on any answer but OK.</summary>
internal interface IClusterControl
{
    /// <summary>
    /// Returns a control whose leader, position and membership calls apply to the given Raft group, counted from 1.
    /// </summary>
    IClusterControl ForGroup(int group) => this;

    /// <summary>Returns the leader, or null if no node claims leadership within <paramref name="limit"/>.</summary>
    Task<INode?> FindLeaderAsync(TimeSpan limit, CancellationToken cancellationToken);

    Task<LogPosition> GetPositionAsync(INode node, TimeSpan limit, CancellationToken cancellationToken);

    /// <summary>Returns the node's Raft log position, or null if the call fails.</summary>
    async Task<LogPosition?> FindPositionAsync(INode node, TimeSpan limit, CancellationToken cancellationToken)
    {
        try
        {
            return await GetPositionAsync(node, limit, cancellationToken);
        }
        catch (GrpcException)
        {
            return null;
        }
    }

    Task TransferLeadershipAsync(INode leader, TimeSpan limit, CancellationToken cancellationToken);

    Task TransferLeadershipAsync(INode leader, Member successor, TimeSpan limit, CancellationToken cancellationToken);

    /// <summary>Returns the membership configuration that the node has applied.</summary>
    Task<IReadOnlyList<Member>> GetMembersAsync(INode node, TimeSpan limit, CancellationToken cancellationToken);

    Task AddMemberAsync(INode leader, Member member, TimeSpan limit, CancellationToken cancellationToken);

    /// <summary>Promotes a learner to voter, provided that it has reached the leader's commit index.</summary>
    Task PromoteAsync(INode leader, string id, TimeSpan limit, CancellationToken cancellationToken);

    Task RemoveMemberAsync(INode leader, string id, TimeSpan limit, CancellationToken cancellationToken);

    Task<CapabilityReport> GetCapabilityAsync(INode node, TimeSpan limit, CancellationToken cancellationToken);

    Task<SidecarStateReport> GetSidecarStateAsync(INode node, TimeSpan limit, CancellationToken cancellationToken);

    /// <summary>
    /// Checks whether the leader has registered <c>writer</c> under every active data key. If the writer's current
    /// epoch is known, it must match too. True if no key is active.
    /// </summary>
    Task<bool> IsRegisteredAsync(INode leader, INode writer, TimeSpan limit, CancellationToken cancellationToken);

    /// <summary>
    /// Returns the leader's keys and a member's registered epochs, or null if the query is unsupported.
    /// </summary>
    Task<ResyncSidecarResponse?> ResyncSidecarAsync(INode leader, string id, TimeSpan limit, CancellationToken cancellationToken) =>
        Task.FromResult<ResyncSidecarResponse?>(null);

    /// <summary>
    /// Sends an empty request to a method of EncryptionAdmin. Returns false only for the status Unimplemented. Meant for
    /// a cluster without keys, which refuses every request that would change something.
    /// </summary>
    Task<bool> ImplementsAsync(INode node, string method, TimeSpan limit, CancellationToken cancellationToken) => Task.FromResult(true);

    /// <summary>Returns the methods that a node describes by gRPC reflection, or null if it does not answer.</summary>
    Task<ProtoJson?> DescribeAsync(INode node, TimeSpan limit, CancellationToken cancellationToken) =>
        Task.FromResult<ProtoJson?>(null);

    /// <summary>Writes a probe key and returns the latency, or null if the write was not acknowledged.</summary>
    Task<TimeSpan?> TimeWriteAsync(INode node, TimeSpan limit, CancellationToken cancellationToken) => Task.FromResult<TimeSpan?>(null);

    /// <summary>Writes a probe key in one Raft group and returns whether the node acknowledged it.</summary>
    Task<bool> TryWriteAsync(INode node, int group, TimeSpan limit, CancellationToken cancellationToken) =>
        Task.FromResult(false);

    /// <summary>Registers a Raft id as a writer under a key, in epoch 0.</summary>
    Task RegisterWriterAsync(INode leader, uint key, string id, TimeSpan limit, CancellationToken cancellationToken) =>
        Task.FromException(new GrpcException(GrpcStatus.Unimplemented, "writers cannot be registered"));

    /// <summary>Splits the range that holds a key at that key. Returns false if a range already begins there.</summary>
    Task<bool> SplitRangeAsync(INode leader, string key, TimeSpan limit, CancellationToken cancellationToken) =>
        Task.FromResult(false);

    Task BootstrapAsync(
        INode leader, DataKey storage, DataKey raft, IReadOnlyList<WriterRegistryEntry> writers, TimeSpan limit, CancellationToken cancellationToken);

    Task RotateAsync(
        INode leader,
        RotateDEKRequest.Types.Purpose purpose,
        DataKey key,
        WriterRegistryEntry proposer,
        TimeSpan limit,
        CancellationToken cancellationToken);

    Task EnableStorageEnvelopeAsync(INode leader, WriterRegistryEntry proposer, TimeSpan limit, CancellationToken cancellationToken);

    Task EnableRaftEnvelopeAsync(INode leader, WriterRegistryEntry proposer, TimeSpan limit, CancellationToken cancellationToken);

    /// <summary>Wraps every data key under the next KEK.</summary>
    Task RewrapAsync(INode leader, TimeSpan limit, CancellationToken cancellationToken);

    /// <summary>Makes a node re-encrypt its old values under the active key, and returns its progress.</summary>
    Task<RewriteValuesResponse> RewriteAsync(INode node, TimeSpan limit, CancellationToken cancellationToken);

    /// <summary>Makes a node re-encrypt its old values at the given rate, which applies until the next call.</summary>
    Task<RewriteValuesResponse> RewriteAsync(
        INode node, uint rowsPerSecond, TimeSpan limit, CancellationToken cancellationToken) =>
        RewriteAsync(node, limit, cancellationToken);

    /// <summary>Retires a data key that no longer encrypts any data.</summary>
    Task RetireAsync(INode leader, uint key, TimeSpan limit, CancellationToken cancellationToken);

    /// <summary>
    /// Whether the build's responses omit the writer registry, so that registration is assumed after a delay.
    /// </summary>
    internal bool LacksRegistry => false;
}
