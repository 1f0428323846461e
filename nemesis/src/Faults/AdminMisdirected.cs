using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Nemesis.Admin;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>Sends a rollout step to every follower. Each must reject it (D-183), or the nodes' keys diverge.</summary>
internal sealed record AdminMisdirected : AdminFault
{
    internal override FaultDescription Description => new()
    {
        Name = "admin-misdirected",
        Group = FaultGroup.Admin,
        Summary = "Sends a rollout step to every follower. Each must reject it.",
        Traits = FaultTraits.Sporadic | FaultTraits.MayTakeStep | FaultTraits.NeedsEncryption,
    };

    public override ImmutableArray<Witness> Witnesses() => [AdminWitness.FollowerReplied];

    protected override async Task<string> MisuseAsync(FaultScene scene, INode leader, PreparedCall call, CancellationToken cancellationToken)
    {
        var followers = scene.Cluster.Nodes.Where(node => node.Id != leader.Id);
        var term = (await scene.Control.FindPositionAsync(leader, Timeout(scene), cancellationToken))?.Term;
        await Task.WhenAll(followers.Select(node => AskAsync(scene, node, term, call, cancellationToken)));
        return "sent to every follower";
    }

    private static async Task AskAsync(FaultScene scene, INode node, ulong? term, PreparedCall call, CancellationToken cancellationToken)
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

        // A node that has led meanwhile may accept it, even if it leads no more.
        if (refusal is not null
            || ((await scene.Control.FindLeaderAsync(Timeout(scene), cancellationToken))?.Id != node.Id
                && (await scene.Control.FindPositionAsync(node, Timeout(scene), cancellationToken))?.Term <= term))
            scene.Evidence.Forbidden(node, $"{call.Detail}, sent to a follower", refusal);
    }
}
