using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Disks;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>
/// Simulates a power failure by killing a node and discarding its unsynced data. This exposes lost writes, a stale
/// sidecar, a torn WAL and reused epochs (D-05, D-80, D-81).
/// </summary>
internal sealed record PowerLoss : DiskFault
{
    private const int AllOneIn = 4;

    internal override FaultDescription Description => new()
    {
        Name = "power-loss",
        Group = FaultGroup.Disk,
        Summary = "Cuts power to one node or to all, which discards data that was not fsynced. No acknowledged write "
            + "may be lost.",
        Traits = FaultTraits.Stops | FaultTraits.NeedsVolumes,
    };

    public override ImmutableArray<Witness> Witnesses() => [ProcessWitness.Ended];

    /// <summary>Plans a power failure of one node or, one time in four, of all nodes.</summary>
    public override Episode PlanEpisode(Chance chance) => chance.Random.Next(AllOneIn) == 0
        ? Episode.Of(this with { Targets = NodeIds.All(chance.Nodes) }, chance.Seconds(0, 0.5), RestartTime * 2)
        : Episode.Of(this with { Targets = [chance.AnyNode()] }, chance.Seconds(0, 1), RestartTime);

    protected override async Task<string?> HurtAsync(FaultScene scene, string node, CancellationToken cancellationToken)
    {
        var victim = scene.Node(node);
        if (!await victim.CutPowerAsync(cancellationToken))
            scene.Keeper.NothingToTamper(victim, Name, "the file system kept the unsynced data");
        return null;
    }
}
