using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Disks;
using Elastickv.Jepsen.Nemesis.Keys;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>
/// Every write to one part of a node's disk fails, while the rest works. The node may refuse requests or exit. It must
/// acknowledge nothing that it could not store, and start without help once the disk works again.
/// </summary>
internal sealed record WriteError : DiskFault
{
    /// <summary>Too short for a graceful stop, because the node may be stuck on its disk.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan ExitTime = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(50);

    private static readonly ImmutableSortedDictionary<string, Place> Places = new Dictionary<string, Place>
    {
        ["log"] = Place.RaftLog,
        ["store"] = Place.Store,
        ["snapshots"] = Place.Snapshots,
        ["sidecar"] = Place.Sidecar,
    }.ToImmutableSortedDictionary(StringComparer.Ordinal);

    /// <summary>The names of the parts of a node's disk whose writes can be made to fail.</summary>
    public static ImmutableArray<string> Parts { get; } = [.. Places.Keys];

    internal override FaultDescription Description => new()
    {
        Name = "write-error",
        Group = FaultGroup.Disk,
        Summary = "Makes writes to a node's log, store, snapshots or sidecar fail for a while. It may exit, but must "
            + "recover and keep every acknowledged write.",
        Traits = FaultTraits.FailsWrites | FaultTraits.NeedsVolumes | FaultTraits.Restarts,
        FailingPlace = Places[Part],
    };

    /// <summary>The part of the disk whose writes fail, one of <c>Parts</c>.</summary>
    [JsonRequired]
    public string Part
    {
        get;
        init => field = Variant.Check(value, Parts);
    } = Parts[0];

    public override ImmutableArray<Witness> Witnesses() =>
        [EffectWitness.Of(Effect.WritesFailed, "that part of its disk is missing, or still took writes")];

    public override Episode PlanEpisode(Chance chance) =>
        Episode.Of(this with { Targets = [chance.AnyNode()], Part = chance.Random.Pick(Parts) }, chance.Seconds(2, 4), RestartTime);

    protected override async Task<string?> HurtAsync(FaultScene scene, string node, CancellationToken cancellationToken)
    {
        scene.Keeper.Excuse(scene.Node(node));
        if (await scene.Node(node).SetWritesFailAsync(Places[Part], fail: true, cancellationToken))
            EffectWitness.Record(scene, this, node, Effect.WritesFailed);
        return $"writes to its {Part} fail";
    }

    protected override async Task<string?> RepairAsync(FaultScene scene, string node, CancellationToken cancellationToken)
    {
        var victim = scene.Node(node);
        await victim.SetWritesFailAsync(Places[Part], fail: false, cancellationToken);
        var fate = victim.State == NodeState.Stopped ? $"{node} had exited" : null;

        // A node that survived a failed snapshot must take the next one by itself, and a restart would hide that it does not.
        if (Places[Part] != Place.Snapshots)
            await victim.StopAsync(Grace, cancellationToken);
        else
            await AllowExitAsync(scene, victim, cancellationToken);
        return await base.RepairAsync(scene, node, cancellationToken) ?? fate;
    }

    /// <summary>Waits briefly for the node to exit, in case a last failed write is still shutting it down.</summary>
    private static Task<bool> AllowExitAsync(FaultScene scene, INode node, CancellationToken stop) => Repeat.UntilAsync(
        _ => Task.FromResult(node.State == NodeState.Stopped), PollInterval, scene.Profile.ScaleTimeout(ExitTime),
        scene.Time, stop);
}
