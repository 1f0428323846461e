using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Proto;

namespace Elastickv.Jepsen.Harness.Runs.Rollouts;

/// <summary>The rollout step that turns on encryption of stored values (phase 1).</summary>
internal sealed class EnableStorageEnvelopeCall(IClusterControl control) : IRolloutCall
{
    public string Action => RolloutAction.EnableStorageEnvelope;

    public bool HasTakenEffect(SidecarStateReport? state) => state is { StorageEnvelopeActive: true };

    public async Task<PreparedCall> PrepareAsync(INode leader, SidecarStateReport? state, TimeSpan limit, CancellationToken cancellationToken)
    {
        var proposer = await Proposer.OfAsync(control, leader, state, state?.ActiveStorageId ?? 0, limit, cancellationToken);
        return new PreparedCall($"proposer epoch {proposer.LocalEpoch}", (node, time, stop) => control.EnableStorageEnvelopeAsync(node, proposer, time, stop));
    }
}
