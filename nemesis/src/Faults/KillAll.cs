using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Nodes;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>
/// Kills all nodes at once. They must restart whichever entry ends their log, and a majority must hold every
/// acknowledged write.
/// </summary>
internal sealed record KillAll : NodeFault
{
    internal override FaultDescription Description => new()
    {
        Name = "kill-all",
        Group = FaultGroup.Process,
        Summary = "Kills all nodes at once and restarts them. No acknowledged write may be lost.",
        Traits = FaultTraits.Stops,
    };

    public override ImmutableArray<Witness> Witnesses() => [ProcessWitness.Ended];

    public override Episode PlanEpisode(Chance chance) => Episode.Of(this with { Targets = NodeIds.All(chance.Nodes) }, chance.Seconds(0, 0.5), RestartTime * 2);

    protected override async Task<string?> HurtAsync(FaultScene scene, string node, CancellationToken cancellationToken)
    {
        await scene.Node(node).KillAsync(cancellationToken);
        return null;
    }
}
