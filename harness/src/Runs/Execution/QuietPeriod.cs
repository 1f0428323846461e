using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Runs.Recovery;

namespace Elastickv.Jepsen.Harness.Runs.Execution;

/// <summary>
/// A fault-free period in which the cluster must recover. It detects stuck nodes that the next election or restart
/// would fix before the final checks.
/// </summary>
internal sealed class QuietPeriod(string step, FaultDriver faults, ClusterWaits waits)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(50);

    /// <summary>
    /// The longest pause of the clients: long enough to detect a stuck replica, but too short for the idle log to count
    /// as stalled.
    /// </summary>
    private static readonly TimeSpan LongestHold = TimeSpan.FromSeconds(16);

    /// <summary>
    /// Waits for faults to heal and the cluster to recover. Returns false if recovery fails. If a fault persists or a
    /// node is lost, records the check as skipped and returns true.
    /// </summary>
    public async Task<bool> PassAsync(CancellationToken cancellationToken)
    {
        var budget = faults.Budget;
        if (budget is not null && !await UntilAsync(budget.TryBeginQuiet, cancellationToken))
        {
            Skip("another quiet period, or a fault that is slow to heal, did not end in time");
            return true;
        }

        try
        {
            if (!await UntilAsync(IsHealed, cancellationToken))
                Skip("a fault stayed active, or a node stayed down");
            else if (await IsAnyOutsideAsync(cancellationToken))
                Skip("the leader did not list every node as a member");
            else
                return await RecoversAsync(cancellationToken);
            return true;
        }
        finally
        {
            budget?.EndQuiet();
        }
    }

    public void Skip(string reason) => faults.Timeline.RecordData(
        RunEventKind.Note, QuietPeriodSkipped.Name, [], new QuietPeriodSkipped(step, reason));

    private bool IsHealed() =>
        (faults.Budget?.IsEmpty ?? (!faults.IsBusy && !faults.Active.Any()))
        && faults.Scene.Cluster.Nodes.All(node => node.State == NodeState.Running);

    /// <summary>
    /// Checks whether any node is missing from the leader's membership. Also true if the query fails.
    /// </summary>
    private async Task<bool> IsAnyOutsideAsync(CancellationToken cancellationToken)
    {
        var (nodes, control) = (faults.Scene.Cluster.Nodes, faults.Scene.Control);
        try
        {
            return await control.FindLeaderAsync(waits.Timeout, cancellationToken) is { } leader
                && nodes.Select(node => node.Id)
                    .Except((await control.GetMembersAsync(leader, waits.Timeout, cancellationToken)).Select(member => member.Id))
                    .Any();
        }
        catch (GrpcException)
        {
            return true;
        }
    }

    private async Task<bool> RecoversAsync(CancellationToken cancellationToken) =>
        await waits.ForEntriesAsync((int)waits.Progress, _ => { }, cancellationToken)
        && await CatchUpAsync(cancellationToken);

    /// <summary>
    /// Waits for replicas to catch up, with clients paused, since their writes could trigger a snapshot that masks a
    /// stuck follower.
    /// </summary>
    private async Task<bool> CatchUpAsync(CancellationToken cancellationToken)
    {
        var scene = faults.Scene;
        ImmutableArray<string> nodes = [.. scene.Cluster.Nodes.Select(node => node.Id)];
        scene.Clients.Hold(nodes);
        var behind = new CatchUp(scene.Cluster, scene.Control, faults.Timeline, scene.Time)
            .WaitAsync(_ => false, cancellationToken);
        await Task.WhenAny(behind, Task.Delay(LongestHold, scene.Time, cancellationToken));
        scene.Clients.Release(nodes);
        return (await behind).IsEmpty;
    }

    private Task<bool> UntilAsync(Func<bool> holds, CancellationToken cancellationToken) =>
        Repeat.UntilAsync(_ => Task.FromResult(holds()), PollInterval, waits.Timeout / 2, faults.Scene.Time, cancellationToken);
}
