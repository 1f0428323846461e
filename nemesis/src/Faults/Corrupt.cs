using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Nemesis.Disks;
using Elastickv.Jepsen.Nemesis.Keys;
using Elastickv.Jepsen.Nemesis.Nodes;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>
/// Corrupts bytes on a stopped node's disk and restarts it. The node may refuse to start or return errors, but must
/// never return a wrong value or report a stored key as missing (D-11 to D-19, D-58).
/// </summary>
internal sealed record Corrupt : SpoiltDiskFault
{
    /// <summary>The minimum time that the corrupted node serves clients as leader before it is replaced.</summary>
    private static readonly TimeSpan ServeTime = TimeSpan.FromSeconds(1.5);

    private static readonly ImmutableSortedDictionary<string, Place> ByWay = new Dictionary<string, Place>
    {
        ["in each sealed value of its store"] = Place.Store,
        ["in each sealed value of its snapshots"] = Place.Snapshots,
        ["in the midst of its Raft log"] = Place.RaftLog,
        ["in the wrapped keys of its sidecar"] = Place.Sidecar,
    }.ToImmutableSortedDictionary(StringComparer.Ordinal);

    /// <summary>The names of the locations that can be corrupted.</summary>
    public static ImmutableArray<string> Ways { get; } = [.. ByWay.Keys];

    internal override FaultDescription Description => new()
    {
        Name = "corrupt",
        Group = FaultGroup.Disk,
        Summary = "Flips, zeroes or truncates bytes in a stopped node's files, restarts it and later replaces it. It "
            + "may refuse to start or return errors, but must not serve wrong data.",
        Traits = FaultTraits.OnlyByName | FaultTraits.Wipes | FaultTraits.TransfersLeadership,
        After = RolloutAction.EnableStorageEnvelope,
        Proof = new("unopened-read-as-empty"),
    };

    /// <summary>The location to corrupt, one of <c>Ways</c>.</summary>
    [JsonRequired]
    public string Way
    {
        get;
        init => field = Variant.Check(value, Ways);
    } = Ways[0];

    /// <summary>Whether the bytes are flipped, zeroed or truncated.</summary>
    public DamageKind Damage { get; init; }

    public override Episode PlanEpisode(Chance chance) =>
        Episode.Of(this with { Targets = [chance.AnyNode()], Way = chance.Random.Pick(Ways), Damage = chance.Random.Pick(Enum.GetValues<DamageKind>()) }, chance.Seconds(2, 4), RejoinTime);

    protected override async Task<string?> HurtAsync(FaultScene scene, string node, CancellationToken cancellationToken)
    {
        var victim = scene.Node(node);
        if (!CanSpare(scene, node))
            return null;
        if (await CorruptDiskAsync(scene, victim, cancellationToken) is not { } told)
            return null;
        if (victim.State != NodeState.Running || !await Leadership.MakeLeaderAsync(scene, victim, cancellationToken))
            return told;
        await Task.Delay(ServeTime, scene.Time, cancellationToken);
        return $"{told}, and became leader";
    }

    private string DamageVerb => Damage switch
    {
        DamageKind.Flipped => "flipped",
        DamageKind.Zeroed => "zeroed",
        _ => "truncated",
    };

    /// <summary>
    /// Stops the node, corrupts its disk and restarts it. Clients are paused, so that it does not fall behind and
    /// receive a snapshot that overwrites the damage.
    /// </summary>
    private async Task<string?> CorruptDiskAsync(FaultScene scene, INode victim, CancellationToken cancellationToken)
    {
        ImmutableArray<string> everybody = [.. scene.Cluster.Nodes.Select(node => node.Id)];
        scene.Clients.Hold(everybody);
        try
        {
            await scene.Keeper.TakeDownAsync(victim, GracefulStop.Grace, cancellationToken);
            var image = await victim.CaptureAsync($"{Name}-{scene.Time.GetTimestamp()}", cancellationToken);
            var (spoilt, places) = DiskDamage.Apply(image, ByWay[Way], Damage);
            if (places > 0)
                return await StartWithAsync(
                    scene, victim, spoilt, $"bytes {DamageVerb} at {places} offsets {Way}", cancellationToken);
            scene.Keeper.NothingToTamper(victim, Name, $"found nothing to corrupt {Way}");
            return null;
        }
        finally
        {
            scene.Clients.Release(everybody);
        }
    }
}
