using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Nodes;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>
/// Removes and wipes a node, then rejoins it under the same id. It catches up from a snapshot and must not reuse its
/// earlier nonces (D-61, D-121, D-128, D-130).
/// </summary>
internal sealed record ReplaceMember : MembershipFault
{
    internal override FaultDescription Description => new()
    {
        Name = "replace-member",
        Group = FaultGroup.Membership,
        Summary = "Kills a node, removes it from the cluster, wipes its disk and adds it again. It must catch up and "
            + "must not reuse a nonce.",
        Traits = FaultTraits.Stops | FaultTraits.Wipes,
        Proof = FaultProof.None,
    };

    public bool AsLearner { get; init; }

    public override Episode PlanEpisode(Chance chance) =>
        Episode.Of(this with { Targets = [chance.AnyNode()], AsLearner = chance.Random.NextBoolean() }, chance.Seconds(0.5, 2), RejoinTime);

    protected override async Task<string?> HurtAsync(FaultScene scene, string node, CancellationToken cancellationToken)
    {
        await scene.Node(node).KillAsync(cancellationToken);
        return null;
    }

    protected override async Task<string?> RepairAsync(FaultScene scene, string node, CancellationToken cancellationToken) =>
        await ReplaceAsync(scene, node, AsLearner, cancellationToken) ?? await base.RepairAsync(scene, node, cancellationToken);
}
