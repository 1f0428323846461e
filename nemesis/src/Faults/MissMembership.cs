using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Nodes;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>
/// Partitions a follower during a learner's promotion until that entry is compacted, so that it must learn the
/// membership from a snapshot.
/// </summary>
internal sealed record MissMembership : MembershipFault
{
    /// <summary>The smallest cluster that keeps a quorum without the learner and the partitioned follower.</summary>
    private const int LeastNodes = 4;

    private const double Seconds = 15;

    internal override FaultDescription Description => new()
    {
        Name = "miss-membership",
        Group = FaultGroup.Membership,
        Summary = "With five nodes, promotes a learner while another follower is partitioned, and waits for a "
            + "compaction. The follower must learn the members from its snapshot.",
        Traits = FaultTraits.SwarmOnly | FaultTraits.DrawnLast | FaultTraits.RunsAlone | FaultTraits.Sporadic
            | FaultTraits.ForcesSnapshot | FaultTraits.Wipes,
        Proof = new("snapshot-membership-ignored"),
    };

    public override ImmutableArray<Witness> Witnesses() =>
        [EffectWitness.Of(Effect.MembershipMissed, "no snapshot brought the change"), .. base.Witnesses()];

    public override Obstacle? ObstacleWith(PlanSettings settings) => settings.Nodes < LeastNodes
        ? new Obstacle("it needs a quorum without two of the nodes", "add --nodes 5")
        : base.ObstacleWith(settings);

    public override bool IsUsualWith(PlanSettings settings) => settings.SnapshotCount <= 100;

    public override Episode PlanEpisode(Chance chance) =>
        Episode.Of(this with { Targets = [chance.Follower()] }, TimeSpan.Zero, RejoinTime);

    protected override async Task<string?> HurtAsync(FaultScene scene, string node, CancellationToken cancellationToken)
    {
        if (await ReplaceAsync(scene, node, asLearner: true, cancellationToken) is { } trouble)
            return trouble;
        if (await scene.Control.FindLeaderAsync(RejoinTime, cancellationToken) is not { } leader)
            return "no node leads";
        var follower = scene.Cluster.Nodes.First(other => other.Id != leader.Id && other.Id != node);
        if (await PromoteWithoutAsync(scene, scene.Node(node), leader, follower, cancellationToken) is { } index
            && await scene.WaitForPositionAsync(follower, now => now.Snapshot > index, Seconds, cancellationToken))
        {
            EffectWitness.Record(scene, this, follower.Id, Effect.MembershipMissed);
        }

        return null;
    }

    /// <summary>
    /// Promotes the learner while the follower is partitioned, and waits until the leader has compacted that entry.
    /// Returns the leader's log index just after the promotion, or null on failure.
    /// </summary>
    private static async Task<ulong?> PromoteWithoutAsync(
        FaultScene scene, INode learner, INode leader, INode follower, CancellationToken stop)
    {
        // The most entries that the suite's nodes keep behind a snapshot.
        const ulong Kept = 100;
        var partition = new PartitionHalves { Nodes = [follower.Id] };
        try
        {
            await partition.BeginAsync(scene, stop);
            if (!await scene.Keeper.BringBackAsync(learner, RejoinLimit, stop)
                || await scene.ReadPositionAsync(leader, stop) is not { Logged: var index }
                || !await scene.WaitForPositionAsync(leader, now => now.Snapshot > index + Kept, Seconds, stop))
            {
                return null;
            }

            // Drop buffered data, which contains the entry.
            await new Reset { Nodes = [follower.Id] }.BeginAsync(scene, stop);
            return index;
        }
        finally
        {
            await partition.EndAsync(scene, CancellationToken.None);
        }
    }
}
