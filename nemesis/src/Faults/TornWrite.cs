using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Disks;
using Elastickv.Jepsen.Nemesis.Nodes;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>
/// Kills a node and leaves a partial record at the end of its WAL. That record was never acknowledged, so the node must
/// discard it and start.
/// </summary>
internal sealed record TornWrite : NodeFault
{
    internal override FaultDescription Description => new()
    {
        Name = "torn-write",
        Group = FaultGroup.Disk,
        Summary = "Kills a node and leaves a partly written record at the end of its WAL. It must discard the record "
            + "and start.",

        // Only by name, because this fault is slow: it copies a whole disk twice.
        Traits = FaultTraits.SwarmOnly | FaultTraits.OnlyByName | FaultTraits.ForgesFiles | FaultTraits.Restarts,
        Proof = new("torn-tail-taken"),
    };

    public override ImmutableArray<Witness> Witnesses() =>
    [
        ProcessWitness.Ended,
        EffectWitness.Of(Effect.FilesChanged, "its WAL was not changed"),
        ProcessWitness.Started(StartReason.Restart, WitnessMoment.Healed),
    ];

    public override Episode PlanEpisode(Chance chance) => Episode.Of(this with { Targets = [chance.AnyNode()] }, chance.Seconds(1.5, 3), RestartTime);

    protected override async Task<string?> HurtAsync(FaultScene scene, string node, CancellationToken cancellationToken)
    {
        var victim = scene.Node(node);
        await scene.Keeper.TakeDownAsync(victim, grace: null, cancellationToken);
        if (TornRecord.Append(await victim.CaptureAsync($"{Name}-{scene.Time.GetTimestamp()}", cancellationToken)) is { } torn)
        {
            await victim.RestoreAsync(torn, cancellationToken);
            EffectWitness.Record(scene, this, node, Effect.FilesChanged);
        }
        else
        {
            scene.Keeper.NothingToTamper(victim, Name, "its WAL does not end with a complete entry");
        }

        return null;
    }
}
