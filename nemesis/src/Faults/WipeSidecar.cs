using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Nemesis.Keys;
using Elastickv.Jepsen.Nemesis.Nodes;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>The node is killed and its <c>keys.json</c> removed. It must refuse to start until the file is rebuilt from the leader.</summary>
internal sealed record WipeSidecar : NodeFault
{
    internal override FaultDescription Description => new()
    {
        Name = "wipe-sidecar",
        Group = FaultGroup.Keys,
        Summary = "Kills a node and deletes its keys.json. It must refuse to start until the file is rebuilt.",
        Traits = FaultTraits.Stops,
        After = RolloutAction.Bootstrap,
    };

    /// <inheritdoc cref="Tampering.ForgetsEpochs"/>
    public bool ForgetsEpochs { get; init; }

    public override ImmutableArray<Witness> Witnesses() => [ProcessWitness.Misstarted(StartReason.WipedSidecar)];

    public override Episode PlanEpisode(Chance chance) => Episode.Of(this with { Targets = [chance.AnyNode()] }, chance.Seconds(0.2, 1), RebuildTime);

    public override Episode? PlanBehindStep(Chance chance) => Episode.Of(this with { Targets = [chance.Follower()] }, chance.Seconds(0.1, 0.4), FollowerRebuildTime);

    protected override async Task<string?> HurtAsync(FaultScene scene, string node, CancellationToken cancellationToken)
    {
        var victim = scene.Node(node);
        var isSettled = await SettledSidecars.WaitForFirstAsync(scene, victim, cancellationToken);
        await scene.Keeper.TakeDownAsync(victim, grace: null, cancellationToken);
        if (!isSettled || await victim.ReadSidecarAsync(cancellationToken) is not { } original)
        {
            scene.Keeper.NothingToTamper(victim, Name, "it has not stored a sidecar yet");
            return null;
        }

        var tampering = new Tampering(StartReason.WipedSidecar, original) { ForgetsEpochs = ForgetsEpochs };
        await scene.Keeper.TamperAsync(victim, tampering, null, cancellationToken);
        return null;
    }
}
