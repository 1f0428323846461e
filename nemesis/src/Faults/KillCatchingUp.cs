using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Links;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>
/// Partitions a follower, then kills it while it applies its backlog, so that it restarts with committed but unapplied
/// entries. A timed kill rarely hits that window.
/// </summary>
internal sealed record KillCatchingUp : PartitionFault
{
    /// <summary>
    /// The minimum number of entries that count as a backlog, more than were in flight when the link was cut.
    /// </summary>
    private const ulong LeastBacklog = 30;

    /// <summary>The store growth, in bytes, that shows that the backlog is being applied.</summary>
    private const long LeastGrowth = 8 << 10;

    private static readonly TimeSpan StatusTimeout = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(1);

    internal override FaultDescription Description => new()
    {
        Name = "kill-catching-up",
        Group = FaultGroup.Network,
        Summary = "Partitions a follower, and kills it while it applies the entries that it has missed. None of them "
            + "may be lost.",
        Traits = FaultTraits.SwarmOnly | FaultTraits.RunsAlone | FaultTraits.Restarts | FaultTraits.Disables
            | FaultTraits.Sporadic,
        Proof = new("backlog-lost-in-replay"),
    };

    /// <summary>
    /// Requires at least three nodes and rare snapshots, since a follower that receives a snapshot has no backlog.
    /// </summary>
    public override bool IsUsualWith(PlanSettings settings) => settings is { SnapshotCount: >= 10_000, Nodes: > 2 };

    public override ImmutableArray<Witness> Witnesses() =>
    [
        EffectWitness.Of(Effect.KilledInBacklog, "it was not seen to apply a backlog", WitnessMoment.Healed),
        ProcessWitness.EndedMeanwhile,
    ];

    public override Episode PlanEpisode(Chance chance) =>
        new(
            [new(this with { Targets = [chance.Follower()] }, TimeSpan.Zero, chance.Seconds(1.5, 2.5)) { Entries = 250 }],
            TimeSpan.FromSeconds(3));

    public override async Task<string?> EndAsync(FaultScene scene, CancellationToken cancellationToken)
    {
        var node = scene.Node(Nodes[0]);
        var positions = await Task.WhenAll(scene.Cluster.Nodes.Prepend(node)
            .Select(each => scene.Control.FindPositionAsync(each, StatusTimeout, cancellationToken)));
        var target = positions.Max(position => position?.Committed) ?? 0;
        var size = await MeasureStoreAsync(node, cancellationToken);

        // Drop buffered data, which would arrive entry by entry.
        foreach (var (inside, outside) in scene.Border(Nodes))
            await scene.Cluster.Network.ResetAsync(inside, outside, cancellationToken);
        var detail = await base.EndAsync(scene, cancellationToken);
        if (positions[0] is not { } before || !await WaitUntilApplyingAsync(scene, node, before, size, target, cancellationToken))
            return detail;

        await node.KillAsync(cancellationToken);
        EffectWitness.Record(scene, this, node.Id, Effect.KilledInBacklog, (long)(target - before.Applied));
        return await scene.Keeper.BringBackAsync(node, Timeout, cancellationToken)
            ? detail
            : $"{node.Id} is not running yet";
    }

    /// <summary>
    /// Waits until the node is applying its backlog; returns false if that moment is missed. Also watches the store's
    /// size, since the node's status may update too late.
    /// </summary>
    private static async Task<bool> WaitUntilApplyingAsync(
        FaultScene scene, INode node, LogPosition before, long size, ulong target, CancellationToken cancellationToken)
    {
        var measuring = Task.FromResult(size);
        var isApplying = await Repeat.UntilAsync(
            LookAsync, answer => answer is not null, PollInterval, Timeout, scene.Time, cancellationToken);
        return isApplying == true;

        async Task<bool?> LookAsync(CancellationToken stop)
        {
            var hasGrown = false;
            if (measuring.IsCompleted)
            {
                hasGrown = await measuring >= size + LeastGrowth;
                measuring = MeasureStoreAsync(node, stop);
            }

            if (await scene.Control.FindPositionAsync(node, StatusTimeout, stop) is not { } now)
                return null;
            if (now.Applied + LeastBacklog > target || now.Snapshot > before.Logged)
                return false;
            return hasGrown || now.Committed >= before.Applied + LeastBacklog ? true : null;
        }
    }

    private static async Task<long> MeasureStoreAsync(INode node, CancellationToken cancellationToken) =>
        (await node.ListDataFilesAsync(cancellationToken))
            .Where(file => file.Path.Contains($"/{DataPaths.Store}/", StringComparison.Ordinal))
            .Sum(file => file.Length);
}
