using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Keys;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Nemesis.Keys;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>
/// Stops every node, backs up and wipes its files, and restores them. Each node is first started without the KEK, which
/// must fail.
/// </summary>
internal sealed record ColdRestore : Fault
{
    private static readonly TimeSpan StartTimeout = TimeSpan.FromSeconds(10);

    internal override FaultDescription Description => new()
    {
        Name = "cold-restore",
        Group = FaultGroup.Process,
        Summary = "Stops the cluster, copies its disks and sidecars, destroys them, and starts from the copies. "
            + "Without the KEK no node may start.",
        Traits = FaultTraits.SwarmOnly | FaultTraits.RunsAlone | FaultTraits.OnlyByName | FaultTraits.Stops
            | FaultTraits.NeedsKekFile,
        After = RolloutAction.EnableStorageEnvelope,
        Proof = new("kek-kept-on-disk"),
    };

    public override ImmutableArray<Witness> Witnesses() =>
        [EffectWitness.Of(Effect.Restored, "no file was restored"), ProcessWitness.Misstarted(StartReason.WrongKek)];

    public override Episode PlanEpisode(Chance chance) =>
        Episode.Of(this with { Targets = NodeIds.All(chance.Nodes) }, TimeSpan.Zero, TimeSpan.FromSeconds(8));

    public override async Task<string?> BeginAsync(FaultScene scene, CancellationToken cancellationToken)
    {
        var nodes = Nodes.Select(scene.Node).ToList();
        var label = string.Create(CultureInfo.InvariantCulture, $"{Name}-{scene.Time.GetTimestamp()}");
        await Task.WhenAll(nodes.Select(node => SettledSidecars.WaitForFirstAsync(scene, node, cancellationToken)));
        await Task.WhenAll(
            nodes.Select(node => scene.Keeper.TakeDownAsync(node, GracefulStop.Grace, cancellationToken)));
        foreach (var node in nodes)
        {
            var copy = await node.CaptureAsync(label, cancellationToken);

            // From here on the copy is the only one, so nothing may stop the restore halfway.
            await node.WipeAsync(CancellationToken.None);
            await node.RestoreAsync(copy, CancellationToken.None);
            await node.DiscardCaptureAsync(label, CancellationToken.None);
            EffectWitness.Record(scene, this, node.Id, Effect.Restored, copy.Files.Length);
            await scene.Keeper.TryStartAsync(
                node,
                StartReason.WrongKek,
                "no file",
                new StartChange { KekPlace = KekPlace.Empty },
                cancellationToken);
        }

        return null;
    }

    public override async Task<string?> EndAsync(FaultScene scene, CancellationToken cancellationToken)
    {
        var timeout = scene.Profile.ElectionTimeout(StartTimeout);
        var run = await Task.WhenAll(
            Nodes.Select(node => scene.Keeper.BringBackAsync(scene.Node(node), timeout, cancellationToken)));
        return run.Contains(false) ? "not every node is running yet" : null;
    }
}
