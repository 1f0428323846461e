using System.Collections.Immutable;

namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>The workloads were set up. Runs of early versions lack this event.</summary>
/// <param name="Workloads">The result for each workload, by name.</param>
[EventType("clients-set-up")]
internal sealed record ClientsSetUp(ImmutableSortedDictionary<string, SetupResult> Workloads) : EventData
{
    public const string Note = "clients-set-up";

    /// <summary>
    /// Whether a stored run avoided forwarded writes. Its liveness probe then wrote through the leader and read through
    /// every node.
    /// </summary>
    public bool WritesGoToLeader { get; init; }

    public override string Describe() =>
        $"{Workloads.Count(workload => workload.Value.Status == SetupStatus.Ready)} of {Workloads.Count} workloads are ready"
        + (WritesGoToLeader ? "; writes go to the leader only" : "");
}
