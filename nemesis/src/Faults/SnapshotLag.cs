using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Links;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>
/// Partitions a follower until the log is compacted past it, so that it must install a snapshot whose keys it may not
/// know (H-03, D-61, D-67). Connections are reset before healing, to drop buffered entries.
/// </summary>
internal sealed record SnapshotLag : PartitionFault
{
    /// <summary>The entries between two snapshots of the suite's nodes, in all Raft groups together.</summary>
    private const int SnapshotCount = 500;

    /// <summary>The number of log entries that nodes retain before a snapshot's index.</summary>
    private const ulong RetainedEntries = 100;

    private static readonly TimeSpan StatusTimeout = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(50);

    /// <summary>The timeout for taking a snapshot, and separately for installing it.</summary>
    private static readonly TimeSpan SnapshotTimeout = TimeSpan.FromSeconds(10);

    internal override FaultDescription Description => new()
    {
        Name = "snapshot-lag",
        Group = FaultGroup.Network,
        Summary = "Partitions a follower until the log is compacted past it. It must catch up from a snapshot and get "
            + "every key.",
        Traits = FaultTraits.Disables | FaultTraits.ForcesSnapshot | FaultTraits.DueAfterCutover
            | FaultTraits.InEveryPlan,
    };

    public override ImmutableArray<Witness> Witnesses() => [LinkWitness.Cut, RaftWitness.SnapshotInstalled];

    public override Obstacle? ObstacleWith(PlanSettings settings) =>
        settings.Nodes > 1 ? null : new Obstacle("it needs a follower", "use more --nodes");

    public override Episode PlanEpisode(Chance chance)
    {
        var part = new EpisodePart(this with { Targets = [FaultTarget.Follower(1)] }, TimeSpan.Zero, chance.Seconds(4, 5));
        return new([part with { Entries = (SnapshotCount / chance.Groups) + (2 * (int)RetainedEntries) }], TimeSpan.FromSeconds(1));
    }

    public override async Task<string?> EndAsync(FaultScene scene, CancellationToken cancellationToken)
    {
        var behind = scene.Node(Nodes[0]);
        var position = await Repeat.UntilAsync(
            stop => PositionAsync(scene, behind, stop), answer => answer is not null, Pause, SnapshotTimeout, scene.Time, cancellationToken);
        var logged = position?.Logged;
        var needed = logged + RetainedEntries + 1;
        var isCompacted = logged is not null && await WaitAsync(async stop => await ReadLeaderSnapshotIndexAsync(scene, stop) >= needed);
        foreach (var (inside, outside) in scene.Border(Nodes))
            await scene.Cluster.Network.ResetAsync(inside, outside, cancellationToken);
        var detail = await base.EndAsync(scene, cancellationToken);
        if (!isCompacted)
            scene.Keeper.NothingToTamper(
                behind,
                Name,
                logged is null
                    ? "it did not report its last log index"
                    : "the leader had not compacted its log past this node's last entry");
        else if (await WaitAsync(async stop => (await PositionAsync(scene, behind, stop))?.Snapshot >= needed))
            scene.Evidence.SnapshotInstalled(behind, logged!.Value, (await PositionAsync(scene, behind, cancellationToken))?.Snapshot ?? needed!.Value);
        else
            scene.Keeper.NothingToTamper(
                behind,
                Name,
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"no snapshot was installed within {SnapshotTimeout.TotalSeconds:0} s"));
        return detail;

        Task<bool> WaitAsync(Func<CancellationToken, Task<bool>> ask) => Repeat.UntilAsync(ask, Pause, SnapshotTimeout, scene.Time, cancellationToken);
    }

    /// <summary>The last entry that the leader's newest snapshot covers.</summary>
    private static async Task<ulong?> ReadLeaderSnapshotIndexAsync(FaultScene scene, CancellationToken cancellationToken) =>
        await scene.Control.FindLeaderAsync(StatusTimeout, cancellationToken) is { } leader ? (await PositionAsync(scene, leader, cancellationToken))?.Snapshot : null;

    private static Task<LogPosition?> PositionAsync(FaultScene scene, INode node, CancellationToken cancellationToken) => scene.Control.FindPositionAsync(node, StatusTimeout, cancellationToken);
}
