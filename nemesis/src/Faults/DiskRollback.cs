using System.Collections.Concurrent;
using System.Globalization;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Nodes;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>
/// A node's whole disk is copied when the fault begins, and put back when it ends, as with a restored snapshot of a virtual machine: log, store and sidecar fit each other, and lack what
/// the node has acknowledged since. It must refuse, or at least lose no write and repeat no nonce (K3); it is told apart by what its leader remembers of it. So it is a follower when that
/// happens, for a new leader remembers nothing yet.
/// </summary>
public sealed record DiskRollback : SpoiltDiskFault
{
    /// <summary>How long the others and clients deal with the node as it was.</summary>
    private static readonly TimeSpan Stay = TimeSpan.FromSeconds(1.5);

    /// <summary>How long a new leader takes at most to hear from the node what it has.</summary>
    private static readonly TimeSpan Acquaintance = TimeSpan.FromSeconds(0.3);

    private readonly ConcurrentDictionary<string, DiskImage> _earlier = new(StringComparer.Ordinal);

    public override string Name => "disk-rollback";

    public override string Summary =>
        "Restores a node's whole disk to its state of a few seconds earlier, then replaces the node. It must refuse to "
        + "run, or else lose no write and reuse no nonce.";

    internal override FaultProof Proof => new("lost-log-forgiven");

    public override bool TransfersLeadership => true;

    /// <summary>Whether the node leads for a while before its disk goes back, and again behind that if it runs: then it seals what all nodes keep, both times from the same epoch on.</summary>
    public bool Leads { get; init; }

    public override Episode PlanEpisode(Chance chance) => Episode.Of(this with { Targets = [FaultTarget.Follower(1)] }, chance.Seconds(2, 4), Stay + RestartTime + RejoinTime);

    protected override async Task<string?> HurtAsync(FaultScene scene, string node, CancellationToken cancellationToken)
    {
        var victim = scene.Node(node);
        if (!CanSpare(scene, node))
            return null;
        await scene.Keeper.TakeDownAsync(victim, grace: null, cancellationToken);
        _earlier[node] = await victim.CaptureAsync(string.Create(CultureInfo.InvariantCulture, $"{Name}-{scene.Time.GetTimestamp()}"), cancellationToken);
        if (!await scene.Keeper.BringBackAsync(victim, RejoinLimit, cancellationToken))
            return $"{node} is not running yet";
        if (!Leads || !await StayLeaderAsync(scene, victim, cancellationToken))
            return null;
        return await Leadership.FollowAsync(scene, victim, cancellationToken)
            ? $"{node} was leader for a while"
            : $"{node} is still leader";
    }

    protected override async Task<string?> RepairAsync(FaultScene scene, string node, CancellationToken cancellationToken)
    {
        if (!_earlier.TryRemove(node, out var earlier))
            return null;
        var victim = scene.Node(node);
        if (!await Leadership.FollowAsync(scene, victim, cancellationToken))
        {
            scene.Keeper.NothingToTamper(
                victim, Name, "it did not give up leadership, so its disk was not rolled back");
            return null;
        }

        await Task.Delay(Acquaintance, scene.Time, cancellationToken);
        await scene.Keeper.TakeDownAsync(victim, grace: null, cancellationToken);
        var told = await StartWithAsync(scene, victim, earlier, "its rolled-back disk", cancellationToken);
        if (!Leads)
            await Task.Delay(Stay, scene.Time, cancellationToken);
        else if (await StayLeaderAsync(scene, victim, cancellationToken))
            told += ", and became leader";
        return await base.RepairAsync(scene, node, cancellationToken) is { } trouble ? $"{told}; {trouble}" : told;
    }

    private static async Task<bool> StayLeaderAsync(FaultScene scene, INode node, CancellationToken cancellationToken)
    {
        if (!await Leadership.LeadAsync(scene, node, cancellationToken))
            return false;
        await Task.Delay(Stay, scene.Time, cancellationToken);
        return true;
    }
}
