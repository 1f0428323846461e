using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Nodes;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>
/// Runs the previous build on a disk that the build under test has written, and upgrades the node again.
/// </summary>
internal sealed record RollbackNode : BuildFault
{
    internal override FaultDescription Description => new()
    {
        Name = "rollback-node",
        Group = FaultGroup.Process,
        Summary = "With --upgrade-from, takes an upgraded node back to the previous build for a while. That build "
            + "must start and serve.",
        Traits = FaultTraits.OnlyByName | FaultTraits.Restarts | FaultTraits.UpgradesNode,
        Proof = new("upgrade-blocks-rollback"),
    };

    public override Episode PlanEpisode(Chance chance) =>
        Episode.Of(
            this with { Targets = Targets.IsEmpty ? [chance.AnyNode()] : Targets },
            chance.Seconds(1.5, 2.5),
            RestartTime);

    protected override async Task<string?> HurtAsync(
        FaultScene scene, string node, CancellationToken cancellationToken) =>
        await ChangeAsync(scene, node, toPrevious: false, cancellationToken)
        ?? await ChangeAsync(scene, node, toPrevious: true, cancellationToken);

    protected override Task<string?> RepairAsync(FaultScene scene, string node, CancellationToken cancellationToken) =>
        ChangeAsync(scene, node, toPrevious: false, cancellationToken);
}
