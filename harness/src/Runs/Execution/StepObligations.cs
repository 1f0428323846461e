using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Steps;
using Elastickv.Jepsen.Harness.Runs.Rollouts;

namespace Elastickv.Jepsen.Harness.Runs.Execution;

/// <summary>Tells from what a plan has done so far what the cluster owes its operator.</summary>
internal sealed class StepObligations(Plan plan, FaultDriver faults, ClusterWaits waits)
{
    /// <summary>A node keeps three snapshots, and the log back to the oldest of them.</summary>
    private const int SnapshotsToForget = 4;

    private static readonly TimeSpan AskTimeout = TimeSpan.FromSeconds(2);

    private readonly List<RolloutStep> _done = [];
    private bool _hasFailed;

    private bool IsCalm => !faults.IsBusy && !faults.Active.Any()
        && faults.Scene.Cluster.Nodes.All(node => node.State == NodeState.Running && faults.Scene.Keeper.IsBack(node));

    public void Record(RolloutStep step, bool isDone)
    {
        _hasFailed |= !isDone;
        if (isDone)
            _done.Add(step);
    }

    /// <summary>Whether a step is legal now, and the cluster is healthy. Then it must not be refused.</summary>
    public async Task<bool> IsOwedAsync(RolloutStep step, CancellationToken stop) =>
        IsLegal(step) && IsCalm
        && (step.RetiredKey is null || await ReplaceSnapshotsAsync(stop))
        && await waits.ForAppliedAsync((int)waits.Progress, stop)
        && await AreKeysReadyAsync(step, stop) && IsCalm;

    /// <summary>
    /// Whether no file may hold old cleartext after the last step. The rows must be rewritten, and the end of the
    /// first raft key shows that the logs from before the cutover are gone.
    /// </summary>
    public async Task<bool> EndsCleartextAsync(CancellationToken stop)
    {
        var last = plan.Steps.Any(step => step is RolloutStep { Action: RolloutAction.RetireStorage })
            ? RolloutAction.RetireStorage
            : RolloutAction.RewriteValues;
        var rows = _done.FindIndex(done => done.Action == last);
        var logs = _done.FindIndex(done => done.RetiredKey == KeyLifecycle.FirstRaftKey);
        return Math.Min(rows, logs) >= 0 && Math.Max(rows, logs) == _done.Count - 1
            && await ReplaceSnapshotsAsync(stop);
    }

    /// <summary>A retirement that names its key rewrites by itself.</summary>
    private bool IsLegal(RolloutStep step) =>
        !_hasFailed
        && RolloutAction.InOrder.TakeWhile(action => action != step.Action).All(IsDone)
        && (step is not { Action: RolloutAction.RetireStorage, Key: null } || IsDone(RolloutAction.RewriteValues));

    private bool IsDone(string action) => _done.Exists(step => step.Action == action);

    /// <summary>Only the default group is watched, and another one may be idle.</summary>
    private async Task<bool> ReplaceSnapshotsAsync(CancellationToken stop)
    {
        var isReplaced = plan.Settings.GroupCount == 1;
        for (var count = 0; isReplaced && count < SnapshotsToForget; count++)
        {
            isReplaced = await waits.ForSnapshotAsync(stop)
                && faults.Scene.Cluster.Nodes.All(node => node.State == NodeState.Running);
        }

        return isReplaced;
    }

    /// <summary>Other checkers report a node that lacks keys. A rewrap needs the next KEK on every node.</summary>
    private async Task<bool> AreKeysReadyAsync(RolloutStep step, CancellationToken stop)
    {
        var (nodes, control) = (faults.Scene.Cluster.Nodes, faults.Scene.Control);
        try
        {
            var states = await Task.WhenAll(nodes.Select(node => SidecarState.OfAsync(control, node, AskTimeout, stop)));
            var reports = await Task.WhenAll(nodes.Select(node => control.GetCapabilityAsync(node, AskTimeout, stop)));
            return states.DistinctBy(state => (state?.ActiveStorageId, state?.ActiveRaftId)).Count() == 1
                && (step.Action != RolloutAction.RewrapKeys || reports.All(report => !report.NextKekId.IsEmpty));
        }
        catch (GrpcException)
        {
            return false;
        }
    }
}
