using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Nodes;

/// <summary>
/// A node comes back with files that are not as it left them. It may refuse, at once or when it notices; while it runs it must serve no wrong value. At the end it is replaced, for
/// nobody can tell any more what it has promised.
/// </summary>
public abstract record SpoiltDiskFault : MembershipFault
{
    public sealed override string Group => "disk";

    /// <summary>A sound node need not survive it.</summary>
    public sealed override bool OnlyByName => true;

    public override ImmutableArray<Witness> Witnesses() =>
        [ProcessWitness.EndedMeanwhile, ProcessWitness.Started(StartReason.SpoiltDisk, WitnessMoment.Healed)];

    /// <summary>Gives the stopped node other files and starts it. Returns what is worth telling.</summary>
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
