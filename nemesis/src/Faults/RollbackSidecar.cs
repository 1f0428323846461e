using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Nemesis.Keys;
using Elastickv.Jepsen.Nemesis.Nodes;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>The node is killed and an earlier <c>keys.json</c> of its own put back, as after a restore from a backup. It must refuse to start until the file is rebuilt.</summary>
internal sealed record RollbackSidecar : NodeFault
{
    internal override FaultDescription Description => new()
    {
        Name = "rollback-sidecar",
        Group = FaultGroup.Keys,
        Summary = "Kills a node and restores an older copy of its keys.json. It must refuse to start until the file "
            + "is rebuilt.",
        Traits = FaultTraits.Stops,
        After = RolloutAction.EnableStorageEnvelope,
    };

    public override ImmutableArray<Witness> Witnesses() => [ProcessWitness.Misstarted(StartReason.OlderSidecar)];

    public override Episode PlanEpisode(Chance chance) => Episode.Of(this with { Targets = [chance.AnyNode()] }, chance.Seconds(0.2, 1), RebuildTime);

    public override Episode? PlanBehindStep(Chance chance) => Episode.Of(this with { Targets = [chance.Follower()] }, chance.Seconds(0.1, 0.4), FollowerRebuildTime);

    protected override async Task<string?> HurtAsync(FaultScene scene, string node, CancellationToken cancellationToken)
    {
        var victim = scene.Node(node);
        await SettledSidecars.WaitForOlderAsync(scene, victim, cancellationToken);
        await scene.Keeper.TakeDownAsync(victim, grace: null, cancellationToken);
        var original = await victim.ReadSidecarAsync(cancellationToken);
        if (original is null || scene.Sidecars.Older(node) is not { } older)
        {
            scene.Keeper.NothingToTamper(victim, Name, "it has no older sidecar to restore");
            return null;
        }

        await scene.Keeper.TamperAsync(victim, new Tampering(StartReason.OlderSidecar, original), older.Content, cancellationToken);
        return string.Create(
            CultureInfo.InvariantCulture, $"restored the sidecar of {node} from applied index {older.AppliedIndex}");
    }
}
