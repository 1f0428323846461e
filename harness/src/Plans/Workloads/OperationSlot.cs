namespace Elastickv.Jepsen.Harness.Plans.Workloads;

/// <summary>The history index, process and rollout phase of the next operation.</summary>
/// <param name="Phase">The last phase that was confirmed, as its number in the rollout; see <see cref="Rollouts.RolloutPhase"/>.</param>
internal readonly record struct OperationSlot(long Index, int Process, int Phase)
{
    /// <summary>The client's zero-based index among its node's clients, which lets workloads assign roles.</summary>
    public int Lane { get; init; }

    /// <summary>
    /// Whether the plan has finished and the run continues only until each required request has succeeded.
    /// </summary>
    public bool IsCoolDown { get; init; }

    /// <summary>
    /// Whether a liveness probe should write to a new key, because the workload's keys may be locked.
    /// </summary>
    public bool WantsFreshKey { get; init; }
}
