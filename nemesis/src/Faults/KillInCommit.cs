using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Nodes;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>
/// Kills a two-phase commit coordinator between prepare and commit, by pausing and resuming it until its disk shows a
/// transaction lock.
/// </summary>
internal sealed record KillInCommit : NodeFault
{
    internal override FaultDescription Description => new()
    {
        Name = "kill-in-commit",
        Group = FaultGroup.Process,
        Summary = "With several Raft groups, kills the leader between the phases of a transaction. It must commit in "
            + "all groups or in none.",
        Traits = FaultTraits.SwarmOnly | FaultTraits.RunsAlone | FaultTraits.Sporadic | FaultTraits.Stops
            | FaultTraits.InterruptsCommits,
        Proof = new("cross-shard-torn"),
    };

    public override ImmutableArray<Witness> Witnesses() =>
        [ProcessWitness.Ended, EffectWitness.Of(Effect.KilledInCommit, "its disk showed no prepared transaction")];

    public override Obstacle? ObstacleWith(PlanSettings settings) => SeveralGroups.Require(settings);

    public override Episode PlanEpisode(Chance chance) =>
        Episode.Of(this with { Targets = [FaultTarget.Leader] }, TimeSpan.Zero, RestartTime);

    protected override async Task<string?> HurtAsync(FaultScene scene, string node, CancellationToken cancellationToken)
    {
        var victim = scene.Node(node);
        try
        {
            var locks = await scene.PauseInCommitAsync(victim, Name, cancellationToken);
            EffectWitness.Record(scene, this, node, Effect.KilledInCommit, locks);
            return null;
        }
        finally
        {
            await victim.KillAsync(CancellationToken.None);
        }
    }
}
