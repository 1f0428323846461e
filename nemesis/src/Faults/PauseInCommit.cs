using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Nodes;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>
/// Pauses a transaction coordinator between prepare and commit, so that it resumes transactions that its successor may
/// already have resolved.
/// </summary>
internal sealed record PauseInCommit : NodeFault
{
    internal override FaultDescription Description => new()
    {
        Name = "pause-in-commit",
        Group = FaultGroup.Process,
        Summary = "With several Raft groups, pauses the leader between the phases of a transaction until others have "
            + "taken over. It must commit in all groups or in none.",
        Traits = FaultTraits.SwarmOnly | FaultTraits.DrawnLast | FaultTraits.RunsAlone | FaultTraits.Sporadic
            | FaultTraits.Pauses | FaultTraits.InterruptsCommits,
        Proof = FaultProof.None,
    };

    public override ImmutableArray<Witness> Witnesses() =>
        [EffectWitness.Of(Effect.PausedInCommit, "its disk showed no prepared transaction"), RaftWitness.OtherLeaderElected];

    public override Obstacle? ObstacleWith(PlanSettings settings) => SeveralGroups.Require(settings);

    public override Episode PlanEpisode(Chance chance) => new(
        [new(this with { Targets = [FaultTarget.Leader] }, TimeSpan.Zero, chance.Seconds(4.6, 5.4)) { Entries = 20 }],
        TimeSpan.FromSeconds(1));

    protected override async Task<string?> HurtAsync(FaultScene scene, string node, CancellationToken cancellationToken)
    {
        var victim = scene.Node(node);
        var locks = await scene.PauseInCommitAsync(victim, Name, cancellationToken);
        EffectWitness.Record(scene, this, node, Effect.PausedInCommit, locks);
        if (victim.State == NodeState.Running)
            await victim.PauseAsync(cancellationToken);
        return null;
    }

    protected override async Task<string?> RepairAsync(
        FaultScene scene, string node, CancellationToken cancellationToken)
    {
        await scene.Node(node).ResumeAsync(cancellationToken);
        return null;
    }
}
