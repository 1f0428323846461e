using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Proto;

namespace Elastickv.Jepsen.Harness.Runs.Rollouts;

/// <summary>One step of the rollout as calls of the admin service. Sending it again, with the same keys, changes nothing more.</summary>
public interface IRolloutCall
{
    /// <summary>One of <see cref="RolloutAction"/>.</summary>
    string Action { get; }

    /// <summary>How long one attempt may take.</summary>
    TimeSpan Limit => TimeSpan.FromSeconds(2);

    /// <summary>The id of the storage key that the step makes active, if it makes one.</summary>
    uint? StorageKey => null;

    /// <summary>The id of the Raft key that the step makes active, if it makes one.</summary>
    uint? RaftKey => null;

    /// <summary>Whether the leader's sidecar, or null if it has none, shows that the step has taken effect: so an attempt whose outcome nobody saw is settled.</summary>
    bool HasTakenEffect(SidecarStateReport? state);

    /// <summary>Asks the leader for what the request needs; throws <see cref="Clusters.Admin.GrpcException"/> if it does not tell. Changes nothing.</summary>
    Task<PreparedCall> PrepareAsync(INode leader, SidecarStateReport? state, TimeSpan limit, CancellationToken cancellationToken);
}
