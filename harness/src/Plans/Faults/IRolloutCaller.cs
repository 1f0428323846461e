using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Rollouts;

namespace Elastickv.Jepsen.Harness.Plans.Faults;

/// <summary>
/// Prepares rollout calls, with the same keys as the real rollout, for faults that misuse the admin API.
/// </summary>
internal interface IRolloutCaller
{
    /// <summary>A caller that simulates a second operator with different keys.</summary>
    IRolloutCaller Another { get; }

    /// <summary>Builds a rollout step's request from the leader's current state, without sending it.</summary>
    /// <param name="action">One of <see cref="RolloutAction"/>; null for the first that has not taken effect yet, or the last.</param>
    /// <exception cref="Clusters.Admin.GrpcException">The query to the leader failed.</exception>
    Task<PreparedCall> PrepareAsync(string? action, INode leader, TimeSpan limit, CancellationToken cancellationToken);
}
