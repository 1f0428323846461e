using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Proto;

namespace Elastickv.Jepsen.Harness.Runs.Rollouts;

/// <summary>
/// The rollout step that checks that every member reports encryption support and the expected node id (spec §8.1).
/// </summary>
internal sealed class ConfirmCapabilityCall(ICluster cluster, IClusterControl control) : IRolloutCall
{
    public string Action => RolloutAction.ConfirmCapability;

    /// <summary>Always returns false, because this step changes no state.</summary>
    public bool HasTakenEffect(SidecarStateReport? state) => false;

    public Task<PreparedCall> PrepareAsync(INode leader, SidecarStateReport? state, TimeSpan limit, CancellationToken cancellationToken) =>
        Task.FromResult(
            new PreparedCall(
                $"{cluster.Nodes.Count} members are encryption-capable", (_, time, stop) => ConfirmAllAsync(time, stop)));

    private async Task ConfirmAllAsync(TimeSpan limit, CancellationToken cancellationToken)
    {
        var reports = await Task.WhenAll(cluster.Nodes.Select(node => control.GetCapabilityAsync(node, limit, cancellationToken)));
        foreach (var (node, report) in cluster.Nodes.Zip(reports))
        {
            if (!report.EncryptionCapable || report.FullNodeId != FullNodeId.Of(node.Id))
                throw new GrpcException(
                    GrpcStatus.FailedPrecondition,
                    $"{node.Id} reports capable={report.EncryptionCapable}, full_node_id={report.FullNodeId}");
        }
    }
}
