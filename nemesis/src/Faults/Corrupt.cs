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
/// Bytes on a stopped node's disk are others than it wrote, as a bad sector or a thief leaves them. The node may refuse, or answer with errors; it must never serve another value, nor say
/// that there is none (D-11 to D-19, D-58).
/// </summary>
public sealed record Corrupt : SpoiltDiskFault
{
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(5);

    /// <summary>How long clients are answered by the damaged node before it is replaced, whatever the plan's times have come to.</summary>
    private static readonly TimeSpan Stay = TimeSpan.FromSeconds(1.5);

    private static readonly ImmutableSortedDictionary<string, Place> ByWay = new Dictionary<string, Place>
    {
        ["in each sealed value of its store"] = Place.Store,
        ["in each sealed value of its snapshots"] = Place.Snapshots,
        ["in the midst of its Raft log"] = Place.RaftLog,
        ["in the wrapped keys of its sidecar"] = Place.Sidecar,
    }.ToImmutableSortedDictionary(StringComparer.Ordinal);

    /// <summary>Every place.</summary>
    public static ImmutableArray<string> Ways { get; } = [.. ByWay.Keys];

    public override string Name => "corrupt";

    public override string Summary =>
        "Flips, zeroes or truncates bytes in a stopped node's files, restarts it and later replaces it. It may refuse "
        + "to start or return errors, but must not serve wrong data.";

    internal override FaultProof Proof => new("unopened-read-as-empty");

    public override bool TransfersLeadership => true;

    public override string? After => RolloutAction.EnableStorageEnvelope;

    /// <summary>Where.</summary>
    [JsonRequired]
    public string Way
    {
        get;
        init => field = Variant.Check(value, Ways);
    } = Ways[0];

    /// <summary>What becomes of the bytes.</summary>
    public DamageKind Damage { get; init; }

    public override Episode PlanEpisode(Chance chance) =>
        Episode.Of(this with { Targets = [chance.AnyNode()], Way = chance.Random.Pick(Ways), Damage = chance.Random.Pick(Enum.GetValues<DamageKind>()) }, chance.Seconds(2, 4), RejoinTime);

    protected override async Task<string?> HurtAsync(FaultScene scene, string node, CancellationToken cancellationToken)
    {
        var victim = scene.Node(node);
        if (!CanSpare(scene, node))
            return null;
        if (await SpoilAsync(scene, victim, cancellationToken) is not { } told)
            return null;
        if (victim.State != NodeState.Running || !await Leadership.LeadAsync(scene, victim, cancellationToken))
            return told;
        await Task.Delay(Stay, scene.Time, cancellationToken);
        return $"{told}, and became leader";
    }

    private string Done => Damage switch
    {
        DamageKind.Flipped => "flipped",
        DamageKind.Zeroed => "zeroed",
        _ => "truncated",
    };

    /// <summary>Clients wait meanwhile: a node that has missed much gets a snapshot from its leader, which heals what was damaged before anybody reads it.</summary>
    private async Task<string?> SpoilAsync(FaultScene scene, INode victim, CancellationToken cancellationToken)
    {
        ImmutableArray<string> everybody = [.. scene.Cluster.Nodes.Select(node => node.Id)];
        scene.Clients.Hold(everybody);
        try
        {
            await scene.Keeper.TakeDownAsync(victim, Grace, cancellationToken);
            var image = await victim.CaptureAsync($"{Name}-{scene.Time.GetTimestamp()}", cancellationToken);
            var (spoilt, places) = DiskDamage.Do(image, ByWay[Way], Damage);
            if (places > 0)
                return await StartWithAsync(
                    scene, victim, spoilt, $"bytes {Done} at {places} offsets {Way}", cancellationToken);
            scene.Keeper.NothingToTamper(victim, Name, $"found nothing to corrupt {Way}");
            return null;
        }
        finally
        {
            scene.Clients.Release(everybody);
        }
    }
}
