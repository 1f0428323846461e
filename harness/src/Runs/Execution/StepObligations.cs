using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Steps;
using Elastickv.Jepsen.Harness.Runs.Rollouts;

namespace Elastickv.Jepsen.Harness.Runs.Execution;

/// <summary>
/// Determines from the completed steps whether the cluster must accept a key operation, and whether old cleartext must
/// be gone.
/// </summary>
internal sealed class StepObligations(Plan plan, FaultDriver faults, ClusterWaits waits)
{
    /// <summary>
    /// The number of new snapshots after which old data is gone from disk. A node keeps three snapshots and all log
    /// entries since the oldest of them.
    /// </summary>
    private const int SnapshotsToForget = 4;

    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(2);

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

    /// <summary>
    /// Checks whether a step is legal and the cluster healthy, so that a refusal would be a violation.
    /// </summary>
    public async Task<bool> MustBeAcceptedAsync(RolloutStep step, CancellationToken stop) =>
        IsLegal(step) && IsCalm
        && (step.RetiredKey is null || await ReplaceSnapshotsAsync(stop))
        && await waits.ForAppliedAsync((int)waits.Progress, stop)
        && await AreKeysReadyAsync(step, stop) && IsCalm;

    /// <summary>
    /// Checks whether the last step completed the removal of old cleartext: rows are rewritten, the first Raft key is
    /// retired, and old snapshots are replaced.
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

    /// <summary>
    /// Checks whether a rollout step's prerequisites have succeeded. Retiring an explicitly named key needs no earlier
    /// rewrite step, because it re-encrypts the values itself.
    /// </summary>
    private bool IsLegal(RolloutStep step) =>
        !_hasFailed
        && RolloutAction.InOrder.TakeWhile(action => action != step.Action).All(IsDone)
        && (step is not { Action: RolloutAction.RetireStorage, Key: null } || IsDone(RolloutAction.RewriteValues));

    private bool IsDone(string action) => _done.Exists(step => step.Action == action);

    /// <summary>
    /// Waits until all retained snapshots are replaced. Returns false with several Raft groups, since only the default
    /// one is watched.
    /// </summary>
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

    /// <summary>
    /// Checks that all nodes have the same active keys and, for a rewrap, the next KEK. Other checkers report missing
    /// keys.
    /// </summary>
    private async Task<bool> AreKeysReadyAsync(RolloutStep step, CancellationToken stop)
    {
        var (nodes, control) = (faults.Scene.Cluster.Nodes, faults.Scene.Control);
        try
        {
            var states = await Task.WhenAll(nodes.Select(node => SidecarState.OfAsync(control, node, RequestTimeout, stop)));
            var reports = await Task.WhenAll(nodes.Select(node => control.GetCapabilityAsync(node, RequestTimeout, stop)));
            return states.DistinctBy(state => (state?.ActiveStorageId, state?.ActiveRaftId)).Count() == 1
                && (step.Action != RolloutAction.RewrapKeys || reports.All(report => !report.NextKekId.IsEmpty));
        }
        catch (GrpcException)
        {
            return false;
        }
    }
}
