using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Proto;

namespace Elastickv.Jepsen.Harness.Runs.Rollouts;

/// <summary>The rollout step that turns on encryption of Raft log entries (phase 2).</summary>
internal sealed class EnableRaftEnvelopeCall(IClusterControl control) : IRolloutCall
{
    public string Action => RolloutAction.EnableRaftEnvelope;

    public bool HasTakenEffect(SidecarStateReport? state) => state is { RaftEnvelopeCutoverIndex: not 0 };

    public async Task<PreparedCall> PrepareAsync(INode leader, SidecarStateReport? state, TimeSpan limit, CancellationToken cancellationToken)
    {
        var proposer = await Proposer.OfAsync(control, leader, state, state?.ActiveRaftId ?? 0, limit, cancellationToken);
        return new PreparedCall($"proposer epoch {proposer.LocalEpoch}", (node, time, stop) => control.EnableRaftEnvelopeAsync(node, proposer, time, stop));
    }
}
