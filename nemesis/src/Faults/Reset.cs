using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Links;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>Resets every TCP connection between the targets and the other nodes, once.</summary>
internal sealed record Reset : LinkFault
{
    internal override FaultDescription Description => new()
    {
        Name = "reset",
        Group = FaultGroup.Network,
        Summary = "Resets every TCP connection between a node and its peers. A forwarded write must not be applied "
            + "twice.",
        Traits = FaultTraits.Sporadic,
        Proof = new("forward-retried"),
    };

    public override Obstacle? ObstacleOn(MachineAbilities machine) =>
        machine.ResetObstacle is { } reason ? new Obstacle(reason, "use another kernel or --driver process") : null;

    public override ImmutableArray<Witness> Witnesses() => [LinkWitness.Reset];

    public override Episode PlanEpisode(Chance chance) => Episode.Of(this with { Targets = [chance.AnyNode()] }, TimeSpan.Zero);

    public override async Task<string?> BeginAsync(FaultScene scene, CancellationToken cancellationToken)
    {
        foreach (var (inside, outside) in scene.Border(Nodes))
            await scene.Cluster.Network.ResetAsync(inside, outside, cancellationToken);
        return null;
    }

    public override Task<string?> EndAsync(FaultScene scene, CancellationToken cancellationToken) => Task.FromResult<string?>(null);
}
