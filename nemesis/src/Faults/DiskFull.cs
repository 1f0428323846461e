using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Disks;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>
/// Fills a node's disk temporarily. The node may reject requests or exit, but must keep acknowledged writes, leave no
/// partial files, and restart unaided once space is freed (D-80, D-81).
/// </summary>
internal sealed record DiskFull : DiskFault
{
    /// <summary>Too short for a graceful stop, because the node may be stuck on its disk.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(3);

    internal override FaultDescription Description => new()
    {
        Name = "disk-full",
        Group = FaultGroup.Disk,
        Summary = "Fills a node's disk, then frees the space and restarts the node. It must start and keep every "
            + "acknowledged write.",
        Traits = FaultTraits.FailsWrites | FaultTraits.NeedsVolumes | FaultTraits.Restarts,
    };

    public override ImmutableArray<Witness> Witnesses() => [MachineWitness.DiskFilled];

    public override Episode PlanEpisode(Chance chance) => Episode.Of(this with { Targets = [chance.AnyNode()] }, chance.Seconds(2, 4), RestartTime);

    protected override async Task<string?> HurtAsync(FaultScene scene, string node, CancellationToken cancellationToken)
    {
        scene.Keeper.Excuse(scene.Node(node));
        await scene.Node(node).SetDiskFullAsync(isFull: true, cancellationToken);
        return null;
    }

    protected override async Task<string?> RepairAsync(FaultScene scene, string node, CancellationToken cancellationToken)
    {
        var victim = scene.Node(node);
        await victim.SetDiskFullAsync(isFull: false, cancellationToken);
        var fate = victim.State == NodeState.Stopped ? $"{node} had exited" : null;
        await victim.StopAsync(Grace, cancellationToken);
        return await base.RepairAsync(scene, node, cancellationToken) ?? fate;
    }
}
