using Elastickv.Jepsen.Harness.Clusters.Keys;
using Elastickv.Proto;

namespace Elastickv.Jepsen.Harness.Clusters.Admin;

/// <summary>The admin services of a cluster, as an operator uses them. Every call that does not say otherwise throws <see cref="GrpcException"/> on any answer but OK.</summary>
public interface IClusterControl
{
    /// <summary>
    /// The same for another Raft group, counted from 1: leaders, positions and members are then that group's.
    /// </summary>
    IClusterControl ForGroup(int group) => this;

    /// <summary>The node that leads; null if none says so within <paramref name="limit"/>.</summary>
    Task<INode?> FindLeaderAsync(TimeSpan limit, CancellationToken cancellationToken);

    /// <summary>How far the node is in the log, by its own account.</summary>
    Task<LogPosition> GetPositionAsync(INode node, TimeSpan limit, CancellationToken cancellationToken);

    /// <summary>The same; null if the node does not say.</summary>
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

    /// <summary>The leader hands over to this member.</summary>
    Task TransferLeadershipAsync(INode leader, Member successor, TimeSpan limit, CancellationToken cancellationToken);

    /// <summary>The members as the node has applied them.</summary>
    Task<IReadOnlyList<Member>> GetMembersAsync(INode node, TimeSpan limit, CancellationToken cancellationToken);

    /// <summary>Adds a member, with or without a vote.</summary>
    Task AddMemberAsync(INode leader, Member member, TimeSpan limit, CancellationToken cancellationToken);

    /// <summary>Gives a learner a vote once it has as much of the log as the leader has committed.</summary>
    Task PromoteAsync(INode leader, string id, TimeSpan limit, CancellationToken cancellationToken);

    Task RemoveMemberAsync(INode leader, string id, TimeSpan limit, CancellationToken cancellationToken);

    Task<CapabilityReport> GetCapabilityAsync(INode node, TimeSpan limit, CancellationToken cancellationToken);

    Task<SidecarStateReport> GetSidecarStateAsync(INode node, TimeSpan limit, CancellationToken cancellationToken);

    /// <summary>
    /// Whether the leader's writer registry lists a node under every key that new things are sealed under, in the node's present epoch where the node tells it; also if there is no such key.
    /// </summary>
    Task<bool> IsRegisteredAsync(INode leader, INode writer, TimeSpan limit, CancellationToken cancellationToken);

    /// <summary>The keys, and the epochs under which the leader has registered a member. Null if that cannot be asked.</summary>
    Task<ResyncSidecarResponse?> ResyncSidecarAsync(INode leader, string id, TimeSpan limit, CancellationToken cancellationToken) =>
        Task.FromResult<ResyncSidecarResponse?>(null);

    /// <summary>
    /// Sends an empty request to a method of EncryptionAdmin. Returns false only for the status Unimplemented. Meant for
    /// a cluster without keys, which refuses every request that would change something.
    /// </summary>
    Task<bool> ImplementsAsync(INode node, string method, TimeSpan limit, CancellationToken cancellationToken) => Task.FromResult(true);

    /// <summary>Writes a key of the suite's own and returns how long that took. Null if it was not acknowledged.</summary>
    Task<TimeSpan?> TimeWriteAsync(INode node, TimeSpan limit, CancellationToken cancellationToken) => Task.FromResult<TimeSpan?>(null);

    /// <summary>Whether a node acknowledges a write of a key of the suite's own in one Raft group.</summary>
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

    /// <summary>Lets a node seal its old values under the active key, and says how far it is.</summary>
    Task<RewriteValuesResponse> RewriteAsync(INode node, TimeSpan limit, CancellationToken cancellationToken);

    /// <summary>The same at a given rate, which holds until the next call.</summary>
    Task<RewriteValuesResponse> RewriteAsync(
        INode node, uint rowsPerSecond, TimeSpan limit, CancellationToken cancellationToken) =>
        RewriteAsync(node, limit, cancellationToken);

    /// <summary>Ends a key that nothing is sealed under any more.</summary>
    Task RetireAsync(INode leader, uint key, TimeSpan limit, CancellationToken cancellationToken);

    /// <summary>Whether replies have turned out to lack the writer registry, so that it is only given time.</summary>
    internal bool LacksRegistry => false;
}
