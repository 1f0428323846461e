using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Runs.Logs;

namespace Elastickv.Jepsen.Harness.Runs;

/// <summary>A run's current status, for progress displays.</summary>
/// <param name="Elapsed">Since the start of the run.</param>
/// <param name="Phase">The phase of the rollout, as its name; empty before the first.</param>
/// <param name="Faults">The faults that are going on.</param>
/// <param name="Counts">Completed operations so far.</param>
internal sealed record RunSnapshot(TimeSpan Elapsed, RunStage Stage, string Phase, ImmutableArray<string> Faults, OperationCounts Counts)
{
    /// <summary>What the run is waiting for, as phrases that follow "waiting for".</summary>
    public ImmutableArray<string> Awaiting { get; init; } = [];

    /// <summary>The most specific phrase for what the run is waiting for.</summary>
    internal string Awaited => Stage switch
    {
        _ when !Awaiting.IsEmpty => string.Join(" and ", Awaiting),
        RunStage.Starting => "the nodes to start",
        RunStage.Running when Faults.IsEmpty => "its plan or its clients to finish",
        RunStage.Running => $"the end of {string.Join(" and ", Faults)}",
        RunStage.Healing or RunStage.Probing => "the cluster to recover",
        RunStage.FinalReads => "the final reads",
        RunStage.Stopping => "the capture of the disks",
        _ => "its checks",
    };
}
