using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Nodes;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>Stops a node with SIGTERM and restarts it. Without a signal handler, this equals a kill.</summary>
internal sealed record Restart : NodeFault
{
    internal override FaultDescription Description => new()
    {
        Name = "restart",
        Group = FaultGroup.Process,
        Summary = "Stops a node (SIGTERM) and restarts it. It must rejoin with no acknowledged write lost.",
        Traits = FaultTraits.Stops,
    };

    public override ImmutableArray<Witness> Witnesses() => [ProcessWitness.Terminated];

    public override Episode PlanEpisode(Chance chance) => Episode.Of(this with { Targets = [chance.AnyNode()] }, chance.Seconds(0.2, 1), RestartTime);

    protected override async Task<string?> HurtAsync(FaultScene scene, string node, CancellationToken cancellationToken)
    {
        await scene.Node(node).StopAsync(GracefulStop.Grace, cancellationToken);
        return null;
    }
}
