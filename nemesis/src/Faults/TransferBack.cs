using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Nodes;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>
/// Transfers leadership away and back, to test the state that a process keeps between its terms: nonces, leases, the
/// cutover and queued proposals.
/// </summary>
internal sealed record TransferBack : NodeFault
{
    internal override FaultDescription Description => new()
    {
        Name = "transfer-back",
        Group = FaultGroup.Process,
        Summary = "Transfers leadership to another node and back, so that one process leads twice. It must not reuse "
            + "a nonce or an old key.",
        Traits = FaultTraits.Sporadic | FaultTraits.TransfersLeadership,
        Proof = new("nonce-count-per-term"),
    };

    public override ImmutableArray<Witness> Witnesses() => [RaftWitness.HandedOver, RaftWitness.LeadsAgain];

    public override Episode PlanEpisode(Chance chance) => Episode.Of(this with { Targets = [FaultTarget.Leader] }, chance.Seconds(0.2, 0.6), TimeSpan.FromSeconds(0.3));

    public override Episode? PlanBehindStep(Chance chance) => chance.Nodes == 1 ? null : PlanEpisode(chance);

    protected override async Task<string?> HurtAsync(FaultScene scene, string node, CancellationToken cancellationToken)
    {
        var others = scene.Cluster.Nodes.SkipWhile(other => other.Id != node).Concat(scene.Cluster.Nodes).Where(other => other.Id != node);
        if (others.FirstOrDefault(other => other.State == NodeState.Running) is { } successor)
            return await Leadership.MakeLeaderAsync(scene, successor, cancellationToken)
                ? null
                : $"{successor.Id} did not become leader";
        scene.Keeper.NothingToTamper(scene.Node(node), Name, "no other node is running");
        return null;
    }

    protected override async Task<string?> RepairAsync(FaultScene scene, string node, CancellationToken cancellationToken) =>
        await Leadership.MakeLeaderAsync(scene, scene.Node(node), cancellationToken)
            ? null
            : $"{node} did not regain leadership";
}
