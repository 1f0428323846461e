using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Runs.Recovery;

namespace Elastickv.Jepsen.Harness.Runs.Execution;

/// <summary>
/// Gives the cluster a moment without faults, in which it must recover. A stuck leader or follower is often cured by the
/// next election or restart, so a check at the end of the run alone would miss it.
/// </summary>
internal sealed class QuietPeriod(FaultDriver faults, ClusterWaits waits)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(50);

    /// <summary>Returns false if the cluster did not recover. If faults or lost nodes leave no such moment, nothing is checked.</summary>
    public async Task<bool> PassAsync(CancellationToken cancellationToken)
    {
        var budget = faults.Budget;
        if (budget is not null && !await UntilAsync(budget.TryBeginQuiet, cancellationToken))
            return true;
        try
        {
            return !await UntilAsync(IsHealed, cancellationToken) || await IsAnyOutsideAsync(cancellationToken)
                || await RecoversAsync(cancellationToken);
        }
        finally
        {
            budget?.EndQuiet();
        }
    }

    private bool IsHealed() =>
        (faults.Budget?.IsEmpty ?? (!faults.IsBusy && !faults.Active.Any()))
        && faults.Scene.Cluster.Nodes.All(node => node.State == NodeState.Running);

    /// <summary>Whether a node that a fault removed from the group has not been let back in.</summary>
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

    private async Task<bool> RecoversAsync(CancellationToken cancellationToken)
    {
        var scene = faults.Scene;
        return await waits.ForEntriesAsync((int)waits.Progress, _ => { }, cancellationToken)
            && (await new CatchUp(scene.Cluster, scene.Control, faults.Timeline, scene.Time).WaitAsync(_ => false, cancellationToken)).IsEmpty;
    }

    private Task<bool> UntilAsync(Func<bool> holds, CancellationToken cancellationToken) =>
        Repeat.UntilAsync(_ => Task.FromResult(holds()), PollInterval, waits.Timeout / 2, faults.Scene.Time, cancellationToken);
}
