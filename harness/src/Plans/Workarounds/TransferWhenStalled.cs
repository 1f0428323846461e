using System.Collections.Concurrent;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans.Steps;

namespace Elastickv.Jepsen.Harness.Plans.Workarounds;

/// <summary>
/// Transfers leadership when a follower is stuck waiting for a snapshot right after a snapshot install or restart.
/// Other stalls are left for the checkers.
/// </summary>
internal sealed class TransferWhenStalled() : WorkaroundHooks(Workaround.TransferWhenStalled)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(2);

    /// <summary>
    /// How long a follower must stall before a transfer. The wait grows with each ineffective transfer, since a large
    /// snapshot may just be slow.
    /// </summary>
    private static readonly TimeSpan StallTime = TimeSpan.FromSeconds(3);

    private readonly ConcurrentDictionary<(int Group, string Node), Progress> _progress = new();
    private volatile bool _isStepRunning;

    public override Task WatchAsync(CancellationToken stop) =>
        Task.WhenAll(Enumerable.Range(1, Run.Cluster.Groups).Select(group => WatchGroupAsync(group, stop)));

    /// <summary>
    /// Waits for all nodes to catch up before a fault that forces a snapshot, because a stalled follower cannot be
    /// helped during that fault. Scenarios and swarm plans skip the wait to keep their timing.
    /// </summary>
    public override async Task BeforeFaultAsync(FaultBeginStep step, NodeReadiness nodes, CancellationToken stop)
    {
        if (!step.Fault.ForcesSnapshot || Run.Plan.Policy is not { RequiresEveryStep: false, BudgetsFaults: false })
            return;
        using var wait = Run.BeginWait("every node to catch up");
        await nodes.WaitAsync((leader, token) => nodes.FindLaggingAsync(leader, nodes.Running, token), stop);
    }

    /// <summary>
    /// Tracks whether a rollout step is running, since a transfer at that time would act as an extra fault.
    /// </summary>
    public override void Observe(RunEvent recorded)
    {
        if (recorded.Kind is RunEventKind.RolloutBegin or RunEventKind.RolloutEnd)
            _isStepRunning = recorded.Kind == RunEventKind.RolloutBegin;
    }

    /// <summary>Takes a sample of a follower, and returns whether a transfer is due for it.</summary>
    internal bool IsStalled(int group, INode node, LogPosition? position, LogPosition leader)
    {
        var (known, now) = (_progress.GetValueOrDefault((group, node.Id)), Run.Time.GetTimestamp());
        if (position is not { } own)
            return false;
        var isRestarted = !ReferenceEquals(known?.Exit, node.LastExit);
        if (known is null || isRestarted || known.Logged != own.Logged)
            known = new Progress(own.Logged, node.LastExit, isRestarted, now, 0);
        if (!own.Follows || own.Logged >= leader.Snapshot || !(known.IsAtStart || own.Logged == own.Snapshot))
            known = known with { Since = now };

        var isDue = !_isStepRunning && Run.Time.GetElapsedTime(known.Since) >= StallTime * (1 + known.Transfers);
        _progress[(group, node.Id)] = isDue ? known with { Since = now, Transfers = known.Transfers + 1 } : known;
        return isDue;
    }

    private async Task WatchGroupAsync(int group, CancellationToken stop)
    {
        var control = Run.Control.ForGroup(group);
        while (true)
        {
            await Task.Delay(PollInterval, Run.Time, stop);
            var nodes = Run.Cluster.Nodes.Where(node => node.State == NodeState.Running).ToList();
            var positions = await Task.WhenAll(nodes.Select(node => control.FindPositionAsync(node, RequestTimeout, stop)));
            var samples = nodes.Zip(positions, (node, position) => (Node: node, Position: position)).ToList();
            if (samples.FindAll(sample => sample.Position?.Leads == true) is not [(var leader, { } leads)])
                continue;
            var stalled = samples.FindAll(sample => IsStalled(group, sample.Node, sample.Position, leads));
            var successor = samples.Except(stalled).Where(sample => sample.Position?.Follows == true)
                .OrderBy(sample => sample.Position!.Value.Logged).Select(sample => sample.Node).LastOrDefault();
            if (stalled.Count > 0 && successor is not null)
                Record(await TransferAsync(control, leader, successor, stop), stalled[0].Node.Id);
        }
    }

    private async Task<WorkaroundUsed> TransferAsync(
        IClusterControl control, INode leader, INode successor, CancellationToken stop)
    {
        try
        {
            var members = await control.GetMembersAsync(leader, RequestTimeout, stop);
            if (members.FirstOrDefault(member => member.Id == successor.Id && !member.IsLearner) is not { } voter)
                return Used with { Failure = $"{successor.Id} is not a voter" };
            await control.TransferLeadershipAsync(leader, voter, RequestTimeout, stop);
            return Used;
        }
        catch (GrpcException failure)
        {
            return Used with { Failure = $"{failure.Status}: {failure.Message}" };
        }
    }

    /// <summary>A follower's last log index, its latest exit, and how long it has waited for a snapshot.</summary>
    private sealed record Progress(ulong Logged, NodeExit? Exit, bool IsAtStart, long Since, int Transfers);
}
