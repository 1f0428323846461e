using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Nodes;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>Transfers leadership to a chosen node, so that it must serve from its own state.</summary>
internal sealed record MakeLeader : NodeFault
{
    internal override FaultDescription Description => new()
    {
        Name = "make-leader",
        Group = FaultGroup.Process,
        Summary = "Transfers the leadership to a given node.",
        Traits = FaultTraits.OnlyByName | FaultTraits.TransfersLeadership,
        Proof = new("old-registration-retried"),
    };

    public override ImmutableArray<Witness> Witnesses() => [RaftWitness.LeadsAgain];

    public override Episode PlanEpisode(Chance chance) =>
        Episode.Of(this with { Targets = [chance.Follower()] }, TimeSpan.Zero);

    protected override async Task<string?> HurtAsync(
        FaultScene scene, string node, CancellationToken cancellationToken) =>
        await Leadership.LeadOnceCaughtUpAsync(scene, scene.Node(node), cancellationToken)
            ? null
            : $"{node} did not become leader";

    protected override Task<string?> RepairAsync(FaultScene scene, string node, CancellationToken cancellationToken) =>
        Task.FromResult<string?>(null);
}
