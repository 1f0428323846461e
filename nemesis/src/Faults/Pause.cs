using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Nodes;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>Freezes a node with SIGSTOP, leaving its connections open, and resumes it when the fault ends.</summary>
internal sealed record Pause : NodeFault
{
    internal override FaultDescription Description => new()
    {
        Name = "pause",
        Group = FaultGroup.Process,
        Summary = "Pauses a node (SIGSTOP); a leader at least until another is elected. It must not serve stale reads.",
        Traits = FaultTraits.Pauses,
        Proof = new("lease-in-wrong-units"),
    };

    public override ImmutableArray<Witness> Witnesses() => [ProcessWitness.Paused, RaftWitness.OtherLeaderElected];

    public override Episode PlanEpisode(Chance chance) => Episode.Of(OfLeader(), chance.Seconds(4.6, 5.4));

    /// <summary>
    /// Plans a leader pause that spans an election, with a partition that outlasts it, so that two leaders briefly
    /// serve clients. The partition starts early, to keep the new term out of the old leader's socket buffers.
    /// </summary>
    public override Episode? PlanTogether(Chance chance, ImmutableArray<Fault> wanted)
    {
        if (chance.Nodes == 1 || wanted.OfType<PartitionLeader>().FirstOrDefault() is not { } partition)
            return null;
        var pause = chance.Seconds(4.6, 5.2);
        var asleep = chance.Seconds(0.05, 0.15);
        return new Episode(
            [
                new EpisodePart(OfLeader(), TimeSpan.Zero, pause),
                new EpisodePart(partition with { Targets = [FaultTarget.SameAs("")] }, asleep, pause - asleep + chance.Seconds(2.2, 2.8)),
            ],
            TimeSpan.Zero)
        { IsWhole = true };
    }

    protected override async Task<string?> HurtAsync(FaultScene scene, string node, CancellationToken cancellationToken)
    {
        await scene.Node(node).PauseAsync(cancellationToken);
        return null;
    }

    protected override async Task<string?> RepairAsync(FaultScene scene, string node, CancellationToken cancellationToken)
    {
        await scene.Node(node).ResumeAsync(cancellationToken);
        return null;
    }

    private Pause OfLeader() => this with { Targets = [FaultTarget.Leader] };
}
