using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Nodes;

/// <summary>
/// Base class for faults that restart a node on corrupted or outdated files. It may refuse to run, but must never serve
/// a wrong value. Healing replaces it, since its Raft state cannot be trusted. Such a fault runs only by name,
/// because even a correct node need not survive disk corruption.
/// </summary>
internal abstract record SpoiltDiskFault : MembershipFault
{
    public override ImmutableArray<Witness> Witnesses() =>
        [ProcessWitness.EndedMeanwhile, ProcessWitness.Started(StartReason.SpoiltDisk, WitnessMoment.Healed)];

    /// <summary>Restores a disk image onto the stopped node, tries to start it, and describes the outcome.</summary>
    protected async Task<string> StartWithAsync(FaultScene scene, INode node, DiskImage image, string what, CancellationToken cancellationToken)
    {
        await scene.Keeper.NoteSidecarAsync(node, cancellationToken);
        await node.RestoreAsync(image, cancellationToken);
        var hasStarted = await scene.Keeper.StartExcusedAsync(node, StartReason.SpoiltDisk, cancellationToken);
        return $"{node.Id} {(hasStarted ? "started" : "did not start")} with {what}";
    }

    protected override async Task<string?> RepairAsync(FaultScene scene, string node, CancellationToken cancellationToken) =>
        await ReplaceAsync(scene, node, asLearner: false, cancellationToken) ?? await base.RepairAsync(scene, node, cancellationToken);
}
