using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Harness.Runs.Logs;

namespace Elastickv.Jepsen.Harness.Runs.Workers;

/// <summary>Everything that clients do in a run. The runner calls the methods in the order in which they stand here.</summary>
internal sealed class RunClients(
    ICluster cluster,
    IClusterControl control,
    IWorkload workload,
    PlanSettings settings,
    HistoryLog history,
    ClientGate gate,
    Timeline timeline,
    TimeProvider time)
{
    private const int LastOperations = 150;
    private static readonly TimeSpan CoolDown = TimeSpan.FromSeconds(1.5);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(50);

    private readonly ProcessNumbers _processes = new();

    /// <summary>Sets the workloads up and records the result.</summary>
    public async Task SetUpAsync(NodeProfile profile, CancellationToken cancellationToken)
    {
        var node = await control.FindLeaderAsync(profile.ElectionTime, cancellationToken)
            ?? cluster.Nodes.First(node => node.State == NodeState.Running);
        foreach (var skipped in await workload.PrepareAsync(node, cancellationToken))
            timeline.Record(RunEventKind.Note, RunNote.WorkloadSkipped, [], skipped);
    }

    /// <summary>Runs the workers until <paramref name="stop"/>.</summary>
    public Task WorkAsync(SeededRandom random, CancellationToken stop) =>
        new WorkerPool(cluster, workload, history, _processes, gate, time).RunAsync(settings, random, stop);

    /// <summary>Lets the workers go on briefly after the plan is done. Cancellation ends the wait without an exception.</summary>
    public async Task CoolDownAsync(CancellationToken stop)
    {
        var done = history.Counts.Ok;
        Task enough = Repeat.UntilAsync(
            _ => Task.FromResult(history.Counts.Ok - done >= LastOperations), PollInterval, CoolDown, time, stop);
        await enough.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    /// <returns>Whether a write through any node was acknowledged.</returns>
    public Task<bool> ProbeAsync(CancellationToken cancellationToken) =>
        new LivenessProbe(cluster, workload, history, _processes, timeline, time).RunAsync(cancellationToken);

    public Task ReadEverythingAsync(bool isServing, Func<INode, bool> isOutside, CancellationToken cancellationToken) =>
        new FinalReads(cluster, workload, history, _processes, timeline, time).RunAsync(isServing, isOutside, cancellationToken);
}
