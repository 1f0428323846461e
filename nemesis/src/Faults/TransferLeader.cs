using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Nodes;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>Requests one leadership transfer from the current leader.</summary>
internal sealed record TransferLeader : NodeFault
{
    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(2);

    internal override FaultDescription Description => new()
    {
        Name = "transfer-leader",
        Group = FaultGroup.Process,
        Summary = "Asks the leader to transfer leadership to another node.",
        Traits = FaultTraits.Sporadic | FaultTraits.TransfersLeadership,
        Proof = new("barrier-kept-after-failure"),
    };

    public override ImmutableArray<Witness> Witnesses() =>
        [EffectWitness.Of(Effect.TransferAcknowledged, "the transfer was not acknowledged"), RaftWitness.HandedOver];

    public override Episode PlanEpisode(Chance chance) => Episode.Of(this with { Targets = [FaultTarget.Leader] }, TimeSpan.Zero);

    protected override async Task<string?> HurtAsync(FaultScene scene, string node, CancellationToken cancellationToken)
    {
        try
        {
            await scene.Control.TransferLeadershipAsync(scene.Node(node), scene.Profile.ScaleTimeout(CallTimeout), cancellationToken);
            EffectWitness.Record(scene, this, node, Effect.TransferAcknowledged);
            return null;
        }
        catch (GrpcException exception)
        {
            return $"{node} returned {exception.Status}: {exception.Message}";
        }
    }

    protected override Task<string?> RepairAsync(FaultScene scene, string node, CancellationToken cancellationToken) => Task.FromResult<string?>(null);
}
