using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Keys;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Nemesis.Keys;
using Elastickv.Jepsen.Nemesis.Nodes;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>
/// Restarts a node for a permanent KEK rotation (spec §9): with both KEKs before the rewrap, or only the new KEK after
/// it. In the second case, first checks that the old KEK is refused.
/// </summary>
internal sealed record NewKek : NodeFault
{
    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(50);

    /// <summary>How long a node may take to apply what its leader has acknowledged.</summary>
    private static readonly TimeSpan ApplyTimeout = TimeSpan.FromSeconds(10);

    internal override FaultDescription Description => new()
    {
        Name = KekRotation.Fault,
        Group = FaultGroup.Keys,
        Summary = "Restarts a node with a new KEK, beside the old one or instead of it. After a rewrap it must refuse "
            + "to start with only the old one.",

        // Only by name, because one variant must precede a key rewrap and the other follow it.
        Traits = FaultTraits.OnlyByName | FaultTraits.Restarts | FaultTraits.NeedsKekFile,
        After = RolloutAction.RotateRaft,
    };

    public override Obstacle? ObstacleIn(NodeAbilities node) => node.ReplacesKek
        ? null
        : new Obstacle(node.MissingKek.Reason, node.MissingKek.Remedy);

    /// <summary>Whether the node restarts with only the new KEK instead of both.</summary>
    public bool Alone { get; init; }

    public override ImmutableArray<Witness> Witnesses() =>
        [ProcessWitness.Ended, Alone
            ? ProcessWitness.Misstarted(StartReason.WrongKek)
            : ProcessWitness.Started(StartReason.Restart, WitnessMoment.Injected)];

    public override Episode PlanEpisode(Chance chance) => Episode.Of(this with { Targets = [chance.AnyNode()] }, TimeSpan.Zero, RestartTime);

    protected override async Task<string?> HurtAsync(FaultScene scene, string node, CancellationToken cancellationToken)
    {
        var victim = scene.Node(node);
        if (!scene.Cluster.Abilities.ReplacesKek)
        {
            scene.Keeper.NothingToTamper(victim, Name, "it supports only one KEK");
            return null;
        }

        if (!Alone)
            return await ChangedStart.RestartAsync(scene, victim, new StartChange { Keks = KekFiles.Both }, cancellationToken);
        var committed = await CommittedAsync(scene, cancellationToken);
        if (!await Repeat.UntilAsync(stop => IsRewrappedAsync(scene, victim, stop), Pause, ApplyTimeout, scene.Time, cancellationToken))
        {
            await RecordOldKeysAsync(scene, victim, committed, cancellationToken);
            scene.Keeper.NothingToTamper(victim, Name, "its keys are not wrapped under the new KEK");
            return null;
        }

        await scene.Keeper.TakeDownAsync(victim, GracefulStop.Grace, cancellationToken);
        await scene.Keeper.TryStartAsync(
            victim,
            StartReason.WrongKek,
            "the old KEK, after the rewrap",
            new StartChange { Keks = KekFiles.First },
            cancellationToken);
        return await ChangedStart.RestartAsync(scene, victim, new StartChange { Keks = KekFiles.Next }, cancellationToken);
    }

    protected override Task<string?> RepairAsync(FaultScene scene, string node, CancellationToken cancellationToken) => Task.FromResult<string?>(null);

    /// <summary>
    /// Records which keys the old KEK still unwraps. After an acknowledged rewrap, that is a violation.
    /// </summary>
    private async Task RecordOldKeysAsync(FaultScene scene, INode node, ulong? committed, CancellationToken cancellationToken)
    {
        var position = await scene.Control.FindPositionAsync(node, CallTimeout, cancellationToken);
        if (await SidecarKeys.ReadAsync(node, cancellationToken) is { } sidecar
            && sidecar.OpenedBy(scene.Cluster.Kek) is { IsEmpty: false } old)
        {
            var keys = new KeysNotRewrapped(old, sidecar.OpenedBy(scene.Cluster.NextKek), position?.Applied >= committed);
            scene.Evidence.Observed(Name, node, keys);
        }
    }

    private static async Task<ulong?> CommittedAsync(FaultScene scene, CancellationToken cancellationToken) =>
        await scene.Control.FindLeaderAsync(CallTimeout, cancellationToken) is { } leader
            ? (await scene.Control.FindPositionAsync(leader, CallTimeout, cancellationToken))?.Committed
            : null;

    private static async Task<bool> IsRewrappedAsync(FaultScene scene, INode node, CancellationToken cancellationToken) =>
        await SidecarKeys.ReadAsync(node, cancellationToken) is { Keys.Count: > 0 } sidecar && sidecar.IsForeignTo(scene.Cluster.Kek);
}
