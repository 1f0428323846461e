using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Nodes;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>Kills a node with SIGKILL, and restarts it when the fault ends.</summary>
internal sealed record Kill : NodeFault
{
    public override string Name => "kill";

    public override string Summary =>
        "Kills a node (SIGKILL) and restarts it. It must rejoin with no acknowledged write lost.";

    public override bool IsEssential => true;

    public override bool IsDueAfterCutover => true;

    public override bool StopsNodes => true;

    public override ImmutableArray<Witness> Witnesses() => [ProcessWitness.Ended];

    public override Episode PlanEpisode(Chance chance) => Episode.Of(this with { Targets = [chance.AnyNode()] }, chance.Seconds(1.5, 3), RestartTime);

    protected override async Task<string?> HurtAsync(FaultScene scene, string node, CancellationToken cancellationToken)
    {
        await scene.Node(node).KillAsync(cancellationToken);
        return null;
    }
}
