using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Harness.Runs.Execution;
using Elastickv.Jepsen.Harness.Runs.Logs;

namespace Elastickv.Jepsen.Harness.Runs;

/// <summary>What a run is made of.</summary>
public sealed record RunSetup
{
    public required Plan Plan { get; init; }

    /// <summary>Not started yet; the run starts it, and whoever made it disposes of it.</summary>
    public required ICluster Cluster { get; init; }

    public required IClusterControl Control { get; init; }

    public required IWorkload Workload { get; init; }

    /// <summary>Begins before the cluster is made, so that the time which that takes is on record, too.</summary>
    public required RunClock Clock { get; init; }

    public TimeProvider Time => Clock.Time;

    /// <summary>Stores one line of the history before it returns.</summary>
    public required Action<Operation> WriteHistory { get; init; }

    /// <summary>Stores one line of the timeline before it returns.</summary>
    public required Action<RunEvent> WriteTimeline { get; init; }

    /// <summary>Told of each stage as it begins, however soon it is over.</summary>
    public Action<RunStage> StageBegan { get; init; } = _ => { };

    /// <summary>Whether the nodes are only paused for the final capture, and run on afterwards.</summary>
    public bool KeepsNodes { get; init; }

    /// <summary>The run's folder. If it is given, the run ends once its file system is full, and records that.</summary>
    public string? StoreFolder { get; init; }

    /// <summary>What other runs have measured on the same build; null to measure in any case.</summary>
    public ElectionTimes? Elections { get; init; }

    /// <summary>Without it, no plan can start a program or send a call of its own.</summary>
    internal IActions? Actions { get; init; }
}
