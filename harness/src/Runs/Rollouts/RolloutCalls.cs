using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Proto;

namespace Elastickv.Jepsen.Harness.Runs.Rollouts;

/// <summary>Creates the calls of one rollout with fresh keys, indexed by action.</summary>
internal static class RolloutCalls
{
    public static ImmutableDictionary<string, IRolloutCall> Create(ICluster cluster, IClusterControl control)
    {
        var keys = new RolloutKeys(cluster.CreateKey);
        IRolloutCall[] calls =
        [
            new ConfirmCapabilityCall(cluster, control),
            new BootstrapCall(cluster, control, keys),
            new EnableStorageEnvelopeCall(control),
            new RotateCall(control, RolloutAction.RotateStorage, RotateDEKRequest.Types.Purpose.Storage, keys.NewStorage),
            new EnableRaftEnvelopeCall(control),
            new RotateCall(control, RolloutAction.RotateRaft, RotateDEKRequest.Types.Purpose.Raft, keys.NewRaft),
            new RewrapCall(cluster, control),
            new RewriteCall(cluster, control),
            new RetireCall(control, RolloutAction.RetireStorage, keys.Storage.Id),
            new RetireCall(control, RolloutAction.RetireRaft, keys.Raft.Id),
        ];
        return calls.ToImmutableDictionary(call => call.Action, StringComparer.Ordinal);
    }
}
