using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Nodes;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>
/// Kills a node repeatedly, each time as soon as it is up. Every start raises its nonce epochs and may rewrite its
/// sidecar, with few entries in between (D-04, D-05, D-85).
/// </summary>
internal sealed record CrashLoop : NodeFault
{
    private const int MaxKills = 50;

    internal override FaultDescription Description => new()
    {
        Name = "crash-loop",
        Group = FaultGroup.Process,
        Summary = "Kills a node several times in a row, each time as soon as it is up. It must keep starting and must "
            + "not reuse a nonce.",
        Traits = FaultTraits.Stops,
    };

    /// <summary>The number of kills, from 1 to 50.</summary>
    [JsonRequired]
    public int Times
    {
        get;
        init => field = value is >= 1 and <= MaxKills ? value : throw new PlanException($"times must be from 1 to {MaxKills}.");
    }

    public override ImmutableArray<Witness> Witnesses() =>
        Times > 1 ? [ProcessWitness.Ended, ProcessWitness.Started(StartReason.Restart, WitnessMoment.Injected)] : [ProcessWitness.Ended];

    public override Episode PlanEpisode(Chance chance) => Episode.Of(this with { Targets = [chance.AnyNode()], Times = 3 + chance.Random.Next(3) }, TimeSpan.Zero, RestartTime * 3);

    /// <summary>
    /// Plans two kills of a follower after a rollout step, so that the second start reads what the first wrote.
    /// </summary>
    public override Episode? PlanBehindStep(Chance chance) => Episode.Of(this with { Targets = [chance.Follower()], Times = 2 }, TimeSpan.Zero, RestartTime);

    protected override async Task<string?> HurtAsync(FaultScene scene, string node, CancellationToken cancellationToken)
    {
        var victim = scene.Node(node);
        await victim.KillAsync(cancellationToken);
        for (var kills = 1; kills < Times; kills++)
        {
            await scene.Keeper.BringBackAsync(victim, RestartTime, cancellationToken);
            await victim.KillAsync(cancellationToken);
        }

        return null;
    }
}
