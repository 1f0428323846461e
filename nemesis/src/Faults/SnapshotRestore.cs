using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Local;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>
/// Restores the whole cluster from a published snapshot. Clients wait meanwhile, so the snapshot has every acknowledged
/// write. Each node keeps its latest sidecar, to avoid reusing a nonce epoch.
/// </summary>
internal sealed record SnapshotRestore : Fault
{
    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan SnapshotTimeout = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan StartTimeout = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(1);

    internal override FaultDescription Description => new()
    {
        Name = "snapshot-restore",
        Group = FaultGroup.Process,
        Summary =
            $"Publishes a snapshot with {SnapshotTool.Name}, and replaces every node's data by a restore of it. "
            + "No value may be lost or readable, and no nonce reused.",
        Traits = FaultTraits.SwarmOnly | FaultTraits.RunsAlone | FaultTraits.Restarts | FaultTraits.Nightly,
        After = RolloutAction.RotateRaft,
        Proof = new("restore-resets-epoch"),
    };

    public override ImmutableArray<Witness> Witnesses() => [EffectWitness.Of(Effect.Restored, "nothing was restored")];

    public override Obstacle? ObstacleIn(NodeAbilities node) => node.SnapshotTool is null
        ? new Obstacle($"it needs {SnapshotTool.Name}", "put that beside the node's binary or on the PATH")
        {
            IsMissingProgram = true,
        }
        : null;

    public override Obstacle? ObstacleWith(PlanSettings settings) =>
        settings.GroupCount > 1 ? new Obstacle("it restores one Raft group", "leave out --groups") : null;

    /// <summary>Requires frequent snapshots, because the fault writes until the leader takes one.</summary>
    public override bool IsUsualWith(PlanSettings settings) => settings.SnapshotCount <= 500;

    public override Episode PlanEpisode(Chance chance) =>
        Episode.Of(this with { Targets = NodeIds.All(chance.Nodes) }, TimeSpan.Zero, TimeSpan.FromSeconds(12));

    public override async Task<string?> BeginAsync(FaultScene scene, CancellationToken cancellationToken)
    {
        var nodes = scene.Cluster.Nodes;
        if (scene.Cluster.Abilities.SnapshotTool is not { } tool || Nodes.Length < nodes.Count)
            return $"it needs {SnapshotTool.Name}, and every node as a target";

        scene.Clients.Hold(Nodes);
        try
        {
            if (await ForceSnapshotAsync(scene, cancellationToken) is not var (leader, index))
                return "the leader took no snapshot";
            await Task.WhenAll(
                nodes.Select(node => scene.Keeper.TakeDownAsync(node, GracefulStop.Grace, cancellationToken)));
            var label = string.Create(CultureInfo.InvariantCulture, $"{CaptureLabel.Source}{index}");
            var sources = await Task.WhenAll(nodes.Select(node => node.CaptureAsync(label, cancellationToken)));
            using var offload = new SnapshotOffload(tool, sources.First(disk => disk.Node == leader), scene.Time);
            return await RestoreAsync(scene, offload, sources, cancellationToken);
        }
        finally
        {
            scene.Clients.Release(Nodes);
        }
    }

    public override async Task<string?> EndAsync(FaultScene scene, CancellationToken cancellationToken)
    {
        var timeout = scene.Profile.ElectionTimeout(StartTimeout);
        var run = await Task.WhenAll(
            Nodes.Select(node => scene.Keeper.BringBackAsync(scene.Node(node), timeout, cancellationToken)));
        return run.Contains(false) ? "not every node is running yet" : null;
    }

    /// <summary>
    /// Writes to a dedicated key until the leader's snapshot covers all client writes and one more write has succeeded.
    /// Returns the leader and snapshot index, or null on failure.
    /// </summary>
    private static async Task<(string Leader, ulong Index)?> ForceSnapshotAsync(
        FaultScene scene, CancellationToken cancellationToken)
    {
        // By then the requests in flight have been answered or have timed out.
        var timeout = scene.Profile.ScaleTimeout(CallTimeout);
        await Task.Delay(timeout, scene.Time, cancellationToken);
        if (await scene.Control.FindLeaderAsync(timeout, cancellationToken) is not { } leader
            || await scene.Control.FindPositionAsync(leader, timeout, cancellationToken) is not { } quiet)
            return null;

        var index = 0UL;
        return await Repeat.UntilAsync(WriteAsync, Pause, SnapshotTimeout, scene.Time, cancellationToken)
            ? (leader.Id, index)
            : null;

        async Task<bool> WriteAsync(CancellationToken stop)
        {
            index = (await scene.Control.FindPositionAsync(leader, timeout, stop))?.Snapshot ?? 0;
            return await scene.Control.TryWriteAsync(leader, 1, timeout, stop) && index > quiet.Logged;
        }
    }

    private async Task<string?> RestoreAsync(
        FaultScene scene, SnapshotOffload offload, DiskImage[] sources, CancellationToken cancellationToken)
    {
        DiskImage[] restored;
        try
        {
            scene.Evidence.Captured(await offload.PublishAsync(cancellationToken));
            restored =
                await Task.WhenAll(scene.Cluster.Nodes.Select(node => offload.RestoreAsync(node, cancellationToken)));
        }
        catch (ClusterException failure)
        {
            return failure.Message;
        }

        // Nodes of two clusters must not meet, so nothing may stop this halfway.
        foreach (var (node, source, disk) in scene.Cluster.Nodes.Zip(sources, restored))
        {
            scene.Evidence.Captured(source);
            var sidecar = await node.ReadSidecarAsync(CancellationToken.None);
            await node.RestoreAsync(disk, CancellationToken.None);
            await node.WriteSidecarAsync(sidecar, CancellationToken.None);
            EffectWitness.Record(scene, this, node.Id, Effect.Restored, disk.Files.Length);
        }

        return null;
    }
}
