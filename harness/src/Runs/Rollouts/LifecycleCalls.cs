using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Sidecars;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Clusters.Keys;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Proto;

namespace Elastickv.Jepsen.Harness.Runs.Rollouts;

/// <summary>Makes the calls of the rotations and retirements that follow the rollout.</summary>
internal sealed class LifecycleCalls(ICluster cluster, IClusterControl control)
{
    /// <summary>A decorator applied to each storage key rotation, used by workarounds.</summary>
    public Func<IRolloutCall, IRolloutCall> Wrap { get; init; } = call => call;

    /// <summary>Checks whether the next KEK opens any node's keys. A rewrap may also keep the first KEK.</summary>
    public async Task<bool> UsesNextKekAsync(CancellationToken stop) =>
        (await Task.WhenAll(cluster.Nodes.Select(node => node.ReadSidecarAsync(stop))))
        .SelectMany(content => WrappedKey.In(SidecarContent.Parse(content)))
        .Any(key => KeyWrap.Unwrap(cluster.NextKek.Span, key.Wrapped.Span) is not null);

    /// <param name="action">A rotation or a retirement.</param>
    /// <param name="key">The id of the key to install or retire.</param>
    /// <param name="isRewrapped">Whether the next KEK has replaced the first.</param>
    public IRolloutCall Create(string action, uint key, bool isRewrapped)
    {
        DataKey NewKey() => isRewrapped ? DataKey.Create(key, cluster.NextKek.Span) : cluster.CreateKey(key);
        return action switch
        {
            RolloutAction.RotateStorage =>
                Wrap(new RotateCall(control, action, RotateDEKRequest.Types.Purpose.Storage, NewKey())),
            RolloutAction.RotateRaft =>
                new RotateCall(control, action, RotateDEKRequest.Types.Purpose.Raft, NewKey()),
            RolloutAction.RetireStorage => new RetireCall(control, action, key) { Rewriters = cluster.Nodes },
            _ => new RetireCall(control, action, key),
        };
    }
}
