using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Nodes;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>
/// Wipes a node and rejoins it under a new id, then again under its original id, which has already used nonces (D-121,
/// D-128, D-129).
/// </summary>
internal sealed record RenameMember : MembershipFault
{
    internal override FaultDescription Description => new()
    {
        Name = "rename-member",
        Group = FaultGroup.Membership,
        Summary = "Replaces a member with one that has a new id, then brings back the original id. No nonce may be "
            + "reused.",
        Traits = FaultTraits.Wipes,
        Proof = FaultProof.None,
    };

    public override Episode PlanEpisode(Chance chance) => Episode.Of(this with { Targets = [chance.AnyNode()] }, chance.Seconds(1, 2), RejoinTime * 2);

    protected override async Task<string?> HurtAsync(FaultScene scene, string node, CancellationToken cancellationToken)
    {
        if (!CanSpare(scene, node))
            return null;
        var successor = NodeIds.SuccessorOf(node);
        var isMember = await scene.Keeper.ReplaceByAnotherAsync(scene.Node(node), successor, RejoinLimit, cancellationToken);
        scene.Sidecars.Forget(scene.Node(node));
        return isMember ? null : $"{successor} is not a member yet";
    }

    protected override async Task<string?> RepairAsync(FaultScene scene, string node, CancellationToken cancellationToken) =>
        await ReplaceAsync(scene, node, asLearner: false, cancellationToken) ?? await base.RepairAsync(scene, node, cancellationToken);
}
