using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Nodes;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>
/// Removes a running node and adds it back as a learner, which must follow the rollout and register as a writer like
/// any voter (D-41, D-121, D-127).
/// </summary>
internal sealed record Learner : MembershipFault
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(5);
    private static readonly TimeSpan StatusTimeout = TimeSpan.FromSeconds(1);

    internal override FaultDescription Description => new()
    {
        Name = "learner",
        Group = FaultGroup.Membership,
        Summary = "Removes a running node from the cluster, adds it back as a learner and promotes it. It must catch "
            + "up and get every key.",
        Traits = FaultTraits.Wipes | (KilledAfterSnapshot ? FaultTraits.Sporadic : FaultTraits.None),
        Proof = new("newcomer-without-keys"),
    };

    /// <summary>
    /// Whether the learner is killed right after its first snapshot, with clients paused so that no entry follows.
    /// </summary>
    public bool KilledAfterSnapshot { get; init; }

    public override ImmutableArray<Witness> Witnesses() => KilledAfterSnapshot
        ? [EffectWitness.Of(Effect.KilledAfterSnapshot, "the learner reported no snapshot"), .. base.Witnesses()]
        : base.Witnesses();

    public override Episode PlanEpisode(Chance chance) => Episode.Of(this with { Targets = [chance.AnyNode()] }, chance.Seconds(2, 4), RejoinTime);

    protected override async Task<string?> HurtAsync(FaultScene scene, string node, CancellationToken cancellationToken)
    {
        if (!KilledAfterSnapshot)
            return await ReplaceAsync(scene, node, asLearner: true, cancellationToken);
        if (!CanSpare(scene, node))
            return null;

        ImmutableArray<string> everybody = [.. scene.Cluster.Nodes.Select(each => each.Id)];
        scene.Clients.Hold(everybody);
        try
        {
            if (!await JoinUntilSnapshotAsync(scene, scene.Node(node), cancellationToken))
                return null;
            await scene.Keeper.TakeDownAsync(scene.Node(node), grace: null, cancellationToken);
            EffectWitness.Record(scene, this, node, Effect.KilledAfterSnapshot);
            return null;
        }
        finally
        {
            scene.Clients.Release(everybody);
        }
    }

    /// <summary>
    /// Wipes and re-adds the node as a learner, stopping as soon as it reports a snapshot. Returns whether it reported
    /// one.
    /// </summary>
    private static async Task<bool> JoinUntilSnapshotAsync(FaultScene scene, INode node, CancellationToken cancellationToken)
    {
        var earlierExit = node.LastExit;
        using var enough = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var joining = scene.Keeper.ReplaceAsync(node, asLearner: true, RejoinLimit, enough.Token);
        try
        {
            return await Repeat.UntilAsync(
                HasSnapshotAsync,
                has => has || HasFailed(),
                PollInterval,
                RejoinLimit,
                scene.Time,
                cancellationToken);
        }
        finally
        {
            await enough.CancelAsync();
            await ((Task)joining).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            scene.Sidecars.Forget(node);
        }

        bool HasFailed() => joining is { IsCompleted: true } and not { IsCompletedSuccessfully: true, Result: true };

        async Task<bool> HasSnapshotAsync(CancellationToken stop) =>
            !ReferenceEquals(node.LastExit, earlierExit)
            && node.State == NodeState.Running
            && await scene.Control.FindPositionAsync(node, StatusTimeout, stop) is { Snapshot: > 0 };
    }
}
