using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Steps;

namespace Elastickv.Jepsen.Harness.Plans.Workarounds;

/// <summary>
/// Makes every node register and apply a write before a restart. If the restart occurs during another fault, which may
/// leave no leader, the write precedes that fault.
/// </summary>
internal sealed class WriteBeforeRestart() : WorkaroundHooks(Workaround.WriteBeforeRestart)
{
    private const string Awaited = "every node to register and apply a write";

    /// <summary>The typical time for the leader to reconnect to a restarted node.</summary>
    private static readonly TimeSpan RedialTime = TimeSpan.FromSeconds(3);

    /// <summary>
    /// The number of node starts and key changes so far. After each, the nodes must apply a new write before a restart.
    /// </summary>
    private int _changes;

    /// <summary>The value that <c>_changes</c> had when all nodes last applied a write.</summary>
    private volatile int _covered = -1;

    public override bool NeedsSyncedStore => true;

    public override bool PreparesRestarts => true;

    private bool IsCovered => _covered == Volatile.Read(ref _changes);

    public override bool IsNeededWith(IReadOnlyList<Fault> faults) => faults.Any(fault => fault.RestartsNodes);

    public override TimeSpan EstimateDelay(Fault fault) => fault.RestartsNodes ? RedialTime : TimeSpan.Zero;

    /// <summary>Counts node starts and rollout steps, except the Raft cutover, which creates no new epoch.</summary>
    public override void Observe(RunEvent recorded)
    {
        if (recorded.Kind is RunEventKind.NodeStart or RunEventKind.RolloutBegin or RunEventKind.RolloutEnd
            && recorded.Name != RolloutAction.EnableRaftEnvelope)
        {
            Interlocked.Increment(ref _changes);
        }
    }

    public override void AfterFault(string id)
    {
        if (Run.Plan.Steps.Any(step => step is FaultBeginStep { Fault.MayTakeStep: true } && step.Id == id))
            Interlocked.Increment(ref _changes);
    }

    public override async Task BeforeFaultAsync(FaultBeginStep step, NodeReadiness nodes, CancellationToken stop)
    {
        var isCalm = nodes.Healthy.Count == nodes.All.Length;
        if (step.Fault.RestartsNodes)
            RecordWait(step.Id, Awaited, !isCalm && IsCovered ? [] : await WriteAsync(nodes, stop));
        else if (isCalm && !IsCovered && step.When is { On: null, During: null } && EnclosesRestart(step))
            await WriteAsync(nodes, stop);
    }

    /// <summary>Checks whether the plan may restart a node while this fault is active.</summary>
    private bool EnclosesRestart(FaultBeginStep fault)
    {
        var (begun, ended) = (new List<string> { fault.Id }, new List<string>());
        foreach (var step in Run.Plan.Steps)
        {
            if ((step as FaultEndStep)?.Fault == fault.Id || step.When.Awaited.Any(ended.Contains))
                ended.Add(step.Id);
            else if (step.When.Awaited.Any(begun.Contains))
                begun.Add(step.Id);
        }

        return Run.Plan.Steps.OfType<FaultBeginStep>().Any(step => step.Fault.RestartsNodes && begun.Contains(step.Id));
    }

    private async Task<ImmutableArray<string>> WriteAsync(NodeReadiness nodes, CancellationToken stop)
    {
        using var wait = Run.BeginWait(Awaited);
        var hasWritten = false;
        return await nodes.WaitAsync(FindUnreadyAsync, stop);

        async Task<ImmutableArray<string>> FindUnreadyAsync(INode leader, CancellationToken token)
        {
            var (changes, running) = (Volatile.Read(ref _changes), nodes.Running);
            var unregistered = await nodes.FindUnregisteredAsync(leader, token);

            // If one node never registers, the first write still protects the others.
            if (unregistered.IsEmpty || !hasWritten)
                hasWritten = await nodes.TryWriteAsync(leader, token);
            if (!hasWritten)
                return nodes.All;
            var unready = unregistered.AddRange(await nodes.FindLaggingAsync(leader, running, token));
            if (unready.IsEmpty && running.Count == nodes.All.Length)
                _covered = changes;
            return unready;
        }
    }
}
