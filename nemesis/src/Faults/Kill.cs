using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Nodes;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>Kills a node with SIGKILL, and restarts it when the fault ends.</summary>
internal sealed record Kill : NodeFault
{
    internal override FaultDescription Description => new()
    {
        Name = "kill",
        Group = FaultGroup.Process,
        Summary = "Kills a node (SIGKILL) and restarts it. It must rejoin with no acknowledged write lost.",
        Traits = FaultTraits.Stops | FaultTraits.Essential | FaultTraits.DueAfterCutover,
    };

    public override ImmutableArray<Witness> Witnesses() => [ProcessWitness.Ended];

    public override Episode PlanEpisode(Chance chance) => Episode.Of(this with { Targets = [chance.AnyNode()] }, chance.Seconds(1.5, 3), RestartTime);

    protected override async Task<string?> HurtAsync(FaultScene scene, string node, CancellationToken cancellationToken)
    {
        await scene.Node(node).KillAsync(cancellationToken);
        return null;
    }
}
