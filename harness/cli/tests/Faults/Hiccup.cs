using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Cli.Tests.Faults;

/// <summary>A fault with an obstacle, a plan and a witness, of which nothing but this file knows.</summary>
internal sealed record Hiccup : Fault
{
    internal override FaultDescription Description => new()
    {
        Name = "hiccup",
        Group = "nodes",
        Summary = "A node stops for a moment.",
    };

    public override Obstacle? ObstacleOn(MachineAbilities machine) => machine.Packets ? null : new Obstacle("nothing to swallow", "drink water");

    public override Episode PlanEpisode(Chance chance) => Episode.Of(this with { Targets = [chance.AnyNode()] }, chance.Seconds(0.1, 0.2));

    public override ImmutableArray<Witness> Witnesses() =>
    [
        Witness.Of(WitnessMoment.Injected, trace =>
            trace.Scene.Node(Nodes[0]).State == NodeState.Paused ? Observation.Seen("it stopped") : Observation.Missing("it runs")),
    ];

    public override async Task<string?> BeginAsync(FaultScene scene, CancellationToken cancellationToken)
    {
        await scene.Node(Nodes[0]).PauseAsync(cancellationToken);
        return null;
    }

    public override async Task<string?> EndAsync(FaultScene scene, CancellationToken cancellationToken)
    {
        await scene.Node(Nodes[0]).ResumeAsync(cancellationToken);
        return "swallowed";
    }
}
