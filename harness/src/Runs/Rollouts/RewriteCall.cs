using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Proto;

namespace Elastickv.Jepsen.Harness.Runs.Rollouts;

/// <summary>
/// Makes every node re-encrypt its old values under the active key (spec §9). Succeeds once all report completion.
/// </summary>
internal sealed class RewriteCall(ICluster cluster, IClusterControl control) : IRolloutCall
{
    public string Action => RolloutAction.RewriteValues;

    /// <summary>Always returns false, because sidecars do not record rewrites.</summary>
    public bool HasTakenEffect(SidecarStateReport? state) => false;

    public Task<PreparedCall> PrepareAsync(INode leader, SidecarStateReport? state, TimeSpan limit, CancellationToken cancellationToken) =>
        Task.FromResult(new PreparedCall($"{cluster.Nodes.Count} members have rewritten their values", (_, time, stop) => RewriteAllAsync(time, stop)));

    private async Task RewriteAllAsync(TimeSpan limit, CancellationToken cancellationToken)
    {
        var answers = await Task.WhenAll(cluster.Nodes.Select(node => control.RewriteAsync(node, limit, cancellationToken)));
        foreach (var (node, answer) in cluster.Nodes.Zip(answers))
        {
            if (!answer.Finished)
                throw new GrpcException(
                    GrpcStatus.Aborted,
                    $"{node.Id} has rewritten {answer.Rewritten} values but has not finished {answer.Error}");
        }
    }
}
