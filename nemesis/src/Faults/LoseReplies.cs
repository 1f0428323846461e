using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Links;
using Elastickv.Jepsen.Nemesis.Nodes;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>
/// Drops one Raft group's replies to the transaction coordinator. Unlike kills, pauses and partitions, this leaves the
/// other groups reachable.
/// </summary>
internal sealed record LoseReplies : LinkFault
{
    private static readonly TimeSpan Duration = TimeSpan.FromSeconds(6);

    /// <summary>How long replies are dropped in each round: enough for requests to arrive and be answered.</summary>
    private static readonly TimeSpan DropTime = TimeSpan.FromMilliseconds(50);

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(150);

    internal override FaultDescription Description => new()
    {
        Name = "lose-replies",
        Group = FaultGroup.Network,
        Summary = "With several Raft groups, gives them different leaders, and repeatedly drops a leader's replies to "
            + "the coordinator. A transaction must commit in all groups or in none.",
        Traits = FaultTraits.SwarmOnly | FaultTraits.DrawnLast | FaultTraits.RunsAlone | FaultTraits.Sporadic
            | FaultTraits.Disables | FaultTraits.CutsSomeLinks | FaultTraits.TransfersLeadership
            | FaultTraits.ScattersLeaders | FaultTraits.InterruptsCommits,
        Proof = new("unknown-commit-aborted"),
    };

    public override ImmutableArray<Witness> Witnesses() =>
        [EffectWitness.Of(Effect.LeadersApart, "the leaders did not stay apart"), LinkWitness.Cut, LinkWitness.Reset];

    public override Obstacle? ObstacleOn(MachineAbilities machine) => new Reset().ObstacleOn(machine);

    public override Obstacle? ObstacleWith(PlanSettings settings) => SeveralGroups.Require(settings);

    public override Episode PlanEpisode(Chance chance) =>
        Episode.Of(this with { Targets = [FaultTarget.Leader] }, TimeSpan.Zero, Duration);

    public override async Task<string?> BeginAsync(FaultScene scene, CancellationToken cancellationToken)
    {
        var (groups, coordinator) = (new GroupLeaders(scene.Cluster, scene.Control), Nodes[0]);
        await Repeat.UntilAsync(groups.TryScatterAsync, Pause, Duration, scene.Time, cancellationToken);
        var leaders = await groups.FindAsync(cancellationToken);
        var others = leaders.OfType<INode>().Where(leader => leader.Id != coordinator).Distinct().ToList();
        if (leaders[0]?.Id != coordinator || others.Count == 0)
            return null;

        EffectWitness.Record(scene, this, coordinator, Effect.LeadersApart);
        var (network, start) = (scene.NetworkOf(this), scene.Time.GetTimestamp());
        for (var round = 0; scene.Time.GetElapsedTime(start) < Duration; round++)
        {
            var leader = others[round % others.Count].Id;
            await Task.Delay(Pause, scene.Time, cancellationToken);
            await network.CutAsync(leader, coordinator, cancellationToken);
            await Task.Delay(DropTime, scene.Time, cancellationToken);
            await scene.Cluster.Network.ResetAsync(leader, coordinator, cancellationToken);
            await network.HealAsync(leader, coordinator, cancellationToken);
        }

        return null;
    }
}
