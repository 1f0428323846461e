using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Nodes;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>Stops a node that runs the previous build, and starts the build under test on its disk.</summary>
internal sealed record UpgradeNode : BuildFault
{
    internal override FaultDescription Description => new()
    {
        Name = "upgrade-node",
        Group = FaultGroup.Process,
        Summary = "With --upgrade-from, restarts a node on the build under test. It must rejoin with all its data.",
        Traits = FaultTraits.OnlyByName | FaultTraits.Restarts | FaultTraits.UpgradesNode,
        Proof = new("upgrade-blocks-rollback"),
    };

    public override Episode PlanEpisode(Chance chance) =>
        Episode.Of(this with { Targets = Targets.IsEmpty ? [chance.AnyNode()] : Targets }, TimeSpan.Zero, RestartTime);

    protected override Task<string?> HurtAsync(FaultScene scene, string node, CancellationToken cancellationToken) =>
        ChangeAsync(scene, node, toPrevious: false, cancellationToken);
}
