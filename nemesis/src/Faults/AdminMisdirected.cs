using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Nemesis.Admin;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>Every follower is asked to take the next rollout step. Each must refuse (D-183), or the cluster splits over its keys.</summary>
public sealed record AdminMisdirected : AdminFault
{
    public override string Name => "admin-misdirected";

    public override string Summary => "Sends a rollout step to every follower. Each must reject it.";

    public override ImmutableArray<Witness> Witnesses() => [AdminWitness.FollowerReplied];

    protected override async Task<string> MisuseAsync(FaultScene scene, INode leader, PreparedCall call, CancellationToken cancellationToken)
    {
        var followers = scene.Cluster.Nodes.Where(node => node.Id != leader.Id);
        await Task.WhenAll(followers.Select(node => AskAsync(scene, node, call, cancellationToken)));
        return "sent to every follower";
    }

    private static async Task AskAsync(FaultScene scene, INode node, PreparedCall call, CancellationToken cancellationToken)
    {
        GrpcException? refusal = null;
        try
        {
            await call.Send(node, Timeout(scene), cancellationToken);
        }
        catch (GrpcException exception)
        {
            refusal = exception;
        }

        // Who has become the leader meanwhile may accept it.
        if (refusal is not null || (await scene.Control.FindLeaderAsync(Timeout(scene), cancellationToken))?.Id != node.Id)
            scene.Evidence.Forbidden(node, $"{call.Detail}, sent to a follower", refusal);
    }
}
