using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Harness.Runs.Logs;

namespace Elastickv.Jepsen.Harness.Runs.Workers;

/// <summary>
/// Runs the client side of a run: setup, workload, cool-down, liveness probe and final reads, in that order.
/// </summary>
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
    /// <summary>
    /// The number of successful operations to wait for after the plan, so that the last phase also has data.
    /// </summary>
    private const int LastOperations = 150;
    private static readonly TimeSpan CoolDown = TimeSpan.FromSeconds(1.5);

    /// <summary>The extra cool-down time for required request types that have not yet succeeded.</summary>
    private static readonly TimeSpan WitnessTimeout = TimeSpan.FromSeconds(8);
    private static readonly TimeSpan SetupTimeout = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(50);

    private readonly ProcessNumbers _processes = new();
    private readonly RequestPolicy _policy = new(settings.Avoid, control, timeline, time);
    private WorkerPool? _pool;
    private ImmutableArray<INode> _unresponsive = [];

    /// <summary>The nodes that acknowledged nothing during the liveness probe.</summary>
    public ImmutableArray<INode> Unresponsive => _unresponsive;

    /// <inheritdoc cref="LivenessProbe.IsDown"/>
    public Func<INode, bool> IsDown { get; init; } = _ => false;

    /// <exception cref="PlanException">The node supports none of them.</exception>
    public async Task SetUpAsync(NodeProfile profile, CancellationToken cancellationToken)
    {
        _policy.Backpressure = new Backpressure(profile);
        var node = await _policy.Leader.RefreshAsync()
            ?? cluster.Nodes.FirstOrDefault(node => node.State == NodeState.Running)
            ?? cluster.Nodes[0];
        var context = new SetupContext(node)
        {
            MissingProtocols = cluster.Abilities.MissingProtocols,
            AvoidedCommands = _policy.AvoidedCommands,
            Timeout = SetupTimeout * _policy.Backpressure.TimeoutFactor,
        };
        var results = await workload.SetUpAsync(context, cancellationToken);
        var setUp = new ClientsSetUp(results);
        timeline.RecordData(RunEventKind.Note, ClientsSetUp.Note, [], setUp);
        foreach (var (name, result) in results.Where(result => result.Value.Status != SetupStatus.Ready))
            timeline.RecordData(RunEventKind.Note, RunNote.WorkloadSkipped, [], new WorkloadSkipped(name, result.Reason ?? ""));
    }

    public Task WorkAsync(SeededRandom random, CancellationToken stop)
    {
        _pool = new WorkerPool(cluster, workload, history, _processes, gate, time) { Policy = _policy };
        return _pool.RunAsync(settings, random, stop);
    }

    /// <summary>Lets the workers go on briefly after the plan is done. Cancellation ends the wait without an exception.</summary>
    public async Task CoolDownAsync(CancellationToken stop)
    {
        var done = history.Counts.Ok;
        _pool?.BeginCoolDown();
        await WaitAsync(() => history.Counts.Ok - done >= LastOperations, CoolDown, stop);
        if (history.Counts.Ok > done)
            await WaitAsync(() => !workload.MissingWitnesses.Any(_policy.Allows), WitnessTimeout, stop);
    }

    /// <returns>Whether a write through any node was acknowledged.</returns>
    public async Task<bool> ProbeAsync(CancellationToken cancellationToken)
    {
        var probe = new LivenessProbe(cluster, workload, history, _processes, timeline, time)
        {
            Policy = _policy,
            IsDown = IsDown,
        };
        var isServing = await probe.RunAsync(cancellationToken);
        _unresponsive = probe.Unresponsive;
        return isServing;
    }

    public async Task ReadEverythingAsync(bool isServing, Func<INode, bool> isOutside, CancellationToken cancellationToken)
    {
        var reads = new FinalReads(cluster, workload, history, _processes, timeline, time)
        {
            Policy = _policy,
            Unresponsive = _unresponsive,
        };
        await reads.RunAsync(isServing, isOutside, cancellationToken);
        _policy.RecordDrops();
    }

    private async Task WaitAsync(Func<bool> isDone, TimeSpan timeout, CancellationToken stop)
    {
        Task wait = Repeat.UntilAsync(_ => Task.FromResult(isDone()), PollInterval, timeout, time, stop);
        await wait.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }
}
