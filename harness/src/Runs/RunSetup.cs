using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Harness.Runs.Execution;
using Elastickv.Jepsen.Harness.Runs.Logs;

namespace Elastickv.Jepsen.Harness.Runs;

/// <summary>The plan, cluster, workload and output sinks that a <see cref="Runner"/> needs.</summary>
internal sealed record RunSetup
{
    public required Plan Plan { get; init; }

    /// <summary>The cluster, not yet started. The run starts it, and the caller disposes it.</summary>
    public required ICluster Cluster { get; init; }

    public required IClusterControl Control { get; init; }

    public required IWorkload Workload { get; init; }

    /// <summary>The run's clock, started before the cluster is created so that setup time is recorded.</summary>
    public required RunClock Clock { get; init; }

    public TimeProvider Time => Clock.Time;

    /// <summary>A callback that synchronously stores one history operation.</summary>
    public required Action<Operation> WriteHistory { get; init; }

    /// <summary>A callback that synchronously stores one timeline event.</summary>
    public required Action<RunEvent> WriteTimeline { get; init; }

    public Action<RunStage> StageBegan { get; init; } = _ => { };

    /// <summary>Whether the nodes are only paused for the final capture, and run on afterwards.</summary>
    public bool KeepsNodes { get; init; }

    /// <summary>The run's folder. If it is given, the run ends once its file system is full, and records that.</summary>
    public string? StoreFolder { get; init; }

    /// <summary>Election times from other runs of the same build; null to always measure.</summary>
    public ElectionTimes? Elections { get; init; }

    /// <summary>The executor of program and gRPC call steps; null if they are unavailable.</summary>
    internal IActions? Actions { get; init; }
}
