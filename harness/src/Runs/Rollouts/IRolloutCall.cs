using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Proto;

namespace Elastickv.Jepsen.Harness.Runs.Rollouts;

/// <summary>The admin calls that perform one rollout step. Repeating them with the same keys is idempotent.</summary>
internal interface IRolloutCall
{
    /// <summary>One of <see cref="RolloutAction"/>.</summary>
    string Action { get; }

    /// <summary>How long one attempt may take.</summary>
    TimeSpan Limit => TimeSpan.FromSeconds(2);

    /// <summary>The id of the storage key that the step makes active, if it makes one.</summary>
    uint? StorageKey => null;

    /// <summary>The id of the Raft key that the step makes active, if it makes one.</summary>
    uint? RaftKey => null;

    /// <summary>
    /// Checks whether the leader's sidecar state (null if it has none) shows the step as applied. This resolves
    /// attempts with an unknown outcome.
    /// </summary>
    bool HasTakenEffect(SidecarStateReport? state);

    /// <summary>
    /// Builds the step's request without sending it. Throws <see cref="Clusters.Admin.GrpcException"/> if a query to
    /// the leader fails.
    /// </summary>
    Task<PreparedCall> PrepareAsync(INode leader, SidecarStateReport? state, TimeSpan limit, CancellationToken cancellationToken);
}
