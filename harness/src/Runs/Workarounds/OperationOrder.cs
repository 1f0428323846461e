using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Clusters.Keys;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;

namespace Elastickv.Jepsen.Harness.Runs.Workarounds;

/// <summary>
/// The workarounds that make a restart or a key change wait for the nodes. Each wait is bounded. One that expires is
/// recorded as failed, and the plan goes on.
/// </summary>
/// <param name="scene">The cluster.</param>
/// <param name="log">The workarounds of the plan.</param>
/// <param name="isHurt">Whether an active fault keeps a node from following the leader.</param>
internal sealed class OperationOrder(FaultScene scene, WorkaroundLog log, Func<string, bool> isHurt)
{
    /// <summary>Time for an election, and for the 5 s between two attempts of a node to register.</summary>
    private static readonly TimeSpan LeastTimeout = TimeSpan.FromSeconds(12);

    /// <summary>It is all the time there is during another fault, which may rule out what is waited for.</summary>
    private static readonly TimeSpan TimeoutUnderLoad = TimeSpan.FromSeconds(2);

    private static readonly TimeSpan AskTimeout = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(25);

    private List<INode> Healthy => [.. scene.Cluster.Nodes.Where(node => !isHurt(node.Id))];

    private List<INode> Running => Healthy.FindAll(node => node.State == NodeState.Running);

    public async Task BeforeFaultAsync(Fault fault, CancellationToken cancellationToken)
    {
        // Such a fault may take any step, and this one needs most.
        if (fault.MayTakeStep)
            await BeforeStepAsync(RolloutAction.RotateRaft, cancellationToken);
        if (!fault.RestartsNodes)
            return;
        await WaitAsync(
            Workaround.WriteBeforeRestart,
            "every node to register and apply a write",
            async (leader, stop) => await AreRegisteredAsync(leader, stop)
                && await scene.Control.TryWriteAsync(leader, 1, scene.Profile.ScaleTimeout(AskTimeout), stop)
                && await AreCaughtUpAsync(leader, Running, stop),
            cancellationToken);
    }

    /// <summary>Returns false if a node is still behind, and would miss the change.</summary>
    public async Task<bool> BeforeStepAsync(string action, CancellationToken cancellationToken)
    {
        if (!AvoidanceRules.KeyChanges.Contains(action))
            return true;
        if (action == RolloutAction.RotateRaft)
        {
            await WaitAsync(
                Workaround.WaitForRegistration, "every node to register", AreRegisteredAsync, cancellationToken);
        }

        return await WaitAsync(
            Workaround.CatchUpBeforeKeyChange,
            "every node to catch up",
            (leader, stop) => AreCaughtUpAsync(leader, Healthy, stop),
            cancellationToken);
    }

    private async Task<bool> WaitAsync(
        string workaround, string what, Func<INode, CancellationToken, Task<bool>> holds,
        CancellationToken cancellationToken)
    {
        if (log.Find(workaround) is not { } used)
            return true;
        using var wait = log.Timeline.Waits.Begin(what);
        var isCalm = Healthy.Count == scene.Cluster.Nodes.Count;
        var isDone = await Repeat.UntilAsync(AskAsync, PollInterval, TimeoutUnderLoad, scene.Time, cancellationToken)
            || (isCalm && await WaitWithoutClientsAsync(AskAsync, cancellationToken));
        log.Record(isDone ? used : used with { Failure = $"timed out waiting for {what}" });
        return isDone;

        async Task<bool> AskAsync(CancellationToken stop)
        {
            try
            {
                return await scene.Control.FindLeaderAsync(TimeSpan.Zero, stop) is { } leader
                    && !isHurt(leader.Id)
                    && await holds(leader, stop);
            }
            catch (GrpcException)
            {
                return false;
            }
        }
    }

    /// <summary>Under load, each snapshot for a follower can be outdated before it arrives.</summary>
    private async Task<bool> WaitWithoutClientsAsync(Func<CancellationToken, Task<bool>> holds, CancellationToken stop)
    {
        ImmutableArray<string> nodes = [.. scene.Cluster.Nodes.Select(node => node.Id)];
        scene.Clients.Hold(nodes);
        try
        {
            var timeout = scene.Profile.ElectionTimeout(LeastTimeout);
            return await Repeat.UntilAsync(holds, PollInterval, timeout, scene.Time, stop);
        }
        finally
        {
            scene.Clients.Release(nodes);
        }
    }

    /// <summary>A node need not register while the storage envelope is off.</summary>
    private async Task<bool> AreRegisteredAsync(INode leader, CancellationToken cancellationToken)
    {
        var sidecar = SidecarContent.Parse(await leader.ReadSidecarAsync(cancellationToken));
        if (sidecar is not { StorageEnvelopeActive: true })
            return true;
        var answers = await Task.WhenAll(
            Running.Select(node => scene.Control.IsRegisteredAsync(leader, node, AskTimeout, cancellationToken)));
        return !answers.Contains(false);
    }

    /// <summary>Whether the nodes soon apply what the leader has logged by now.</summary>
    private async Task<bool> AreCaughtUpAsync(INode leader, List<INode> nodes, CancellationToken cancellationToken)
    {
        var position = await scene.Control.GetPositionAsync(leader, AskTimeout, cancellationToken);
        var target = Math.Max(position.Logged, position.Committed);
        var answers = await Task.WhenAll(nodes.Select(node => Repeat.UntilAsync(
            async stop => (await scene.Control.FindPositionAsync(node, AskTimeout, stop))?.Applied >= target,
            PollInterval,
            AskTimeout,
            scene.Time,
            cancellationToken)));
        return !answers.Contains(false);
    }
}
