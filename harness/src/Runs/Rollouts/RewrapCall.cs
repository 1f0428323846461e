using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Proto;

namespace Elastickv.Jepsen.Harness.Runs.Rollouts;

/// <summary>Wraps every data key under the next KEK (spec §9), which every member must have by then.</summary>
internal sealed class RewrapCall(ICluster cluster, IClusterControl control) : IRolloutCall
{
    public string Action => RolloutAction.RewrapKeys;

    public bool HasTakenEffect(SidecarStateReport? state) =>
        state is { WrappedDeksById.Count: > 0 } && state.WrappedDeksById.Values.All(wrapped => KeyWrap.Unwrap(cluster.Kek.Span, wrapped.Span) is null);

    public Task<PreparedCall> PrepareAsync(INode leader, SidecarStateReport? state, TimeSpan limit, CancellationToken cancellationToken) =>
        Task.FromResult(new PreparedCall("all keys, under the new KEK", control.RewrapAsync));
}
