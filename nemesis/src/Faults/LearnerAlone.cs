using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Nodes;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>
/// Partitions the leader so that it would have a quorum only by counting a learner. Nothing may be committed.
/// </summary>
internal sealed record LearnerAlone : MembershipFault
{
    private static readonly TimeSpan CutTime = TimeSpan.FromSeconds(1);

    internal override FaultDescription Description => new()
    {
        Name = "learner-alone",
        Group = FaultGroup.Membership,
        Summary = "Makes a node a learner, and cuts the leader off from its quorum but not from the learner. Nothing "
            + "may be committed.",
        Traits = FaultTraits.SwarmOnly | FaultTraits.RunsAlone | FaultTraits.Sporadic | FaultTraits.Wipes,
        Proof = new("learner-counted"),
    };

    public override ImmutableArray<Witness> Witnesses() =>
        [EffectWitness.Of(Effect.LearnerAhead, "the learner had no entry that the voters lacked"), .. base.Witnesses()];

    public override bool IsUsualWith(PlanSettings settings) => settings.Nodes > 2;

    public override Episode PlanEpisode(Chance chance) =>
        Episode.Of(this with { Targets = [chance.Follower()] }, TimeSpan.Zero, RejoinTime);

    protected override async Task<string?> HurtAsync(FaultScene scene, string node, CancellationToken cancellationToken)
    {
        if (!CanSpare(scene, node))
            return null;
        if (await ReplaceAsync(scene, node, asLearner: true, cancellationToken) is { } trouble)
            return trouble;
        var learner = scene.Node(node);
        if (await scene.Control.FindLeaderAsync(RejoinTime, cancellationToken) is not { } leader
            || await scene.ReadPositionAsync(leader, cancellationToken) is not { } start
            || !await scene.WaitForPositionAsync(learner, now => now.Applied >= start.Logged, 5, cancellationToken))
        {
            return "the learner did not catch up";
        }

        var voters = scene.Cluster.Nodes.Where(each => each != learner).ToList();
        var cutOff = voters.Where(voter => voter != leader).Take((voters.Count + 1) / 2);
        var partition = new PartitionHalves { Nodes = [.. cutOff.Select(voter => voter.Id)] };
        try
        {
            await partition.BeginAsync(scene, cancellationToken);
            await Task.Delay(scene.Profile.ScaleTimeout(CutTime), scene.Time, cancellationToken);
            await ObserveAsync(scene, leader, learner, voters, cancellationToken);
            return null;
        }
        finally
        {
            await partition.EndAsync(scene, CancellationToken.None);
        }
    }

    private async Task ObserveAsync(
        FaultScene scene, INode leader, INode learner, List<INode> voters, CancellationToken stop)
    {
        var committed = (await scene.ReadPositionAsync(leader, stop))?.Committed;
        var shared = (await scene.ReadPositionAsync(learner, stop))?.Logged;
        var answers = await Task.WhenAll(voters.Select(voter => scene.ReadPositionAsync(voter, stop)));
        if (committed is null || shared is null || answers.Contains(null))
            return;
        ImmutableArray<ulong> logged = [.. answers.Select(answer => answer!.Value.Logged).Order()];
        scene.Evidence.Observed(Name, leader, new QuorumObserved(committed.Value, logged));
        var ahead = (long)shared - (long)logged[(logged.Length - 1) / 2];
        EffectWitness.Record(scene, this, learner.Id, Effect.LearnerAhead, ahead);
    }
}
