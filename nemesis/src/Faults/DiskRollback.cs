using System.Collections.Concurrent;
using System.Globalization;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Nodes;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>
/// Rolls a follower's whole disk back, like a restored VM snapshot. The node must either refuse to run, or lose no
/// write and reuse no nonce. A follower is used because only an established leader can detect the lost entries.
/// </summary>
internal sealed record DiskRollback : SpoiltDiskFault
{
    /// <summary>How long the node runs as leader or on its rolled-back disk before the fault proceeds.</summary>
    private static readonly TimeSpan ServeTime = TimeSpan.FromSeconds(1.5);

    /// <summary>The time allowed for a new leader to learn the node's log position before the rollback.</summary>
    private static readonly TimeSpan LeaderSyncTime = TimeSpan.FromSeconds(0.3);

    private readonly ConcurrentDictionary<string, DiskImage> _earlier = new(StringComparer.Ordinal);

    internal override FaultDescription Description => new()
    {
        Name = "disk-rollback",
        Group = FaultGroup.Disk,
        Summary = "Restores a node's whole disk to its state of a few seconds earlier, then replaces the node. It "
            + "must refuse to run, or else lose no write and reuse no nonce.",
        Traits = FaultTraits.OnlyByName | FaultTraits.Wipes | FaultTraits.TransfersLeadership,
        Proof = new("lost-log-forgiven"),
    };

    /// <summary>
    /// Whether the node is made leader before and after the rollback, so that it encrypts Raft entries twice from the
    /// same epoch.
    /// </summary>
    public bool Leads { get; init; }

    public override Episode PlanEpisode(Chance chance) => Episode.Of(this with { Targets = [FaultTarget.Follower(1)] }, chance.Seconds(2, 4), ServeTime + RestartTime + RejoinTime);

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
        return await Leadership.MakeFollowerAsync(scene, victim, cancellationToken)
            ? $"{node} was leader for a while"
            : $"{node} is still leader";
    }

    protected override async Task<string?> RepairAsync(FaultScene scene, string node, CancellationToken cancellationToken)
    {
        if (!_earlier.TryRemove(node, out var earlier))
            return null;
        var victim = scene.Node(node);
        if (!await Leadership.MakeFollowerAsync(scene, victim, cancellationToken))
        {
            scene.Keeper.NothingToTamper(
                victim, Name, "it did not give up leadership, so its disk was not rolled back");
            return null;
        }

        await Task.Delay(LeaderSyncTime, scene.Time, cancellationToken);
        await scene.Keeper.TakeDownAsync(victim, grace: null, cancellationToken);
        var told = await StartWithAsync(scene, victim, earlier, "its rolled-back disk", cancellationToken);
        if (!Leads)
            await Task.Delay(ServeTime, scene.Time, cancellationToken);
        else if (await StayLeaderAsync(scene, victim, cancellationToken))
            told += ", and became leader";
        return await base.RepairAsync(scene, node, cancellationToken) is { } trouble ? $"{told}; {trouble}" : told;
    }

    private static async Task<bool> StayLeaderAsync(FaultScene scene, INode node, CancellationToken cancellationToken)
    {
        if (!await Leadership.MakeLeaderAsync(scene, node, cancellationToken))
            return false;
        await Task.Delay(ServeTime, scene.Time, cancellationToken);
        return true;
    }
}
