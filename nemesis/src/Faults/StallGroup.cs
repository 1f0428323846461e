using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Nodes;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>Holds back peer traffic to one Raft group's port until healed, then delivers it.</summary>
internal sealed record StallGroup : StallFault
{
    private ulong?[]? _before;

    internal override FaultDescription Description => new()
    {
        Name = "stall-group",
        Group = FaultGroup.Network,
        Summary = "With several Raft groups, holds back the traffic of one while the others go on, and half of the "
            + "clients wait at least 45 s for answers. A transaction must commit in all groups or in none.",
        Traits = FaultTraits.OnlyByName | FaultTraits.RunsAlone | FaultTraits.Disables,
        Proof = FaultProof.None,
    };

    /// <summary>The Raft group to stall, numbered from 1 (the default group).</summary>
    [JsonRequired]
    public int RaftGroup
    {
        get;
        init => field = value >= 1 ? value : throw new PlanException("raft-group must be at least 1.");
    } = 2;

    public override ImmutableArray<Witness> Witnesses() =>
    [
        EffectWitness.Of(
            Effect.GroupStalled, "the group was not seen to stand still while another went on", WitnessMoment.Healed),
    ];

    public override Obstacle? ObstacleOn(MachineAbilities machine) => new SlowGroup().ObstacleOn(machine);

    public override Obstacle? ObstacleWith(PlanSettings settings) => SeveralGroups.Require(settings) ?? settings switch
    {
        { Nodes: 1 } => new Obstacle("a single node has no Raft traffic", "use three nodes"),
        _ when RaftGroup > settings.GroupCount => new Obstacle("there is no such group", "lower raft-group"),
        _ => null,
    };

    public override Episode PlanEpisode(Chance chance) => Episode.Of(
        this with { Targets = [.. NodeIds.All(chance.Nodes)], RaftGroup = 1 + chance.Random.Next(chance.Groups) },
        TimeSpan.FromSeconds(UsualSeconds));

    /// <summary>
    /// Counts the entries that other groups committed. Returns 0 unless the stalled group is known to have committed
    /// none.
    /// </summary>
    internal long CountEntriesElsewhere(ulong?[] before, ulong?[] after) =>
        before[RaftGroup - 1] is { } stalled && stalled == after[RaftGroup - 1]
            ? after.Zip(before, (last, first) => (long?)last - (long?)first).Sum() ?? 0
            : 0;

    protected override async Task StallAsync(FaultScene scene, CancellationToken stop)
    {
        Delay(scene, Longest);
        await Task.Delay(SettleTime, scene.Time, stop);
        _before = await ReadCommitIndexesAsync(scene, stop);
    }

    protected override async Task ReleaseAsync(FaultScene scene, CancellationToken stop)
    {
        try
        {
            if (_before is null)
                return;
            var entries = CountEntriesElsewhere(_before, await ReadCommitIndexesAsync(scene, stop));
            EffectWitness.Record(scene, this, Nodes[0], Effect.GroupStalled, entries);
        }
        finally
        {
            Delay(scene, TimeSpan.Zero);
        }
    }

    private void Delay(FaultScene scene, TimeSpan delay)
    {
        foreach (var node in Nodes)
            scene.Cluster.Network.DelayPort(scene.Node(node).GroupAdmins[RaftGroup - 1], delay);
    }

    /// <summary>For each group, the highest index on the fault's nodes; null if none of them answers.</summary>
    private Task<ulong?[]> ReadCommitIndexesAsync(FaultScene scene, CancellationToken stop) =>
        Task.WhenAll(Enumerable.Range(1, scene.Cluster.Groups).Select(async number =>
        {
            var group = scene with { Control = scene.Control.ForGroup(number) };
            var positions = await Task.WhenAll(Nodes.Select(node => group.ReadPositionAsync(scene.Node(node), stop)));
            return positions.Max(position => position?.Committed);
        }));
}
