using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;

namespace Elastickv.Jepsen.Harness.Runs.Rollouts;

internal sealed class RolloutCaller(ICluster cluster, IClusterControl control, ImmutableDictionary<string, IRolloutCall> calls) : IRolloutCaller
{
    public IRolloutCaller Another => new RolloutCaller(cluster, control, RolloutCalls.Create(cluster, control));

    public async Task<PreparedCall> PrepareAsync(string? action, INode leader, TimeSpan limit, CancellationToken cancellationToken)
    {
        var state = await SidecarState.OfAsync(control, leader, limit, cancellationToken);
        var call = calls[action ?? RolloutAction.InOrder.FirstOrDefault(next => next != RolloutAction.ConfirmCapability && !calls[next].HasTakenEffect(state), RolloutAction.RotateRaft)];
        var prepared = await call.PrepareAsync(leader, state, limit, cancellationToken);
        return prepared with { Action = call.Action, Detail = $"{call.Action}, {prepared.Detail}" };
    }
}
