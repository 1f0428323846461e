using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Nodes;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>
/// Delays a follower's default Raft group, so that its other groups receive writes before it learns of key changes.
/// Cutting the link would block cutovers, which query every member on that port.
/// </summary>
internal sealed record SlowGroup : NodeFault
{
    private static readonly TimeSpan Delay = TimeSpan.FromSeconds(0.15);

    internal override FaultDescription Description => new()
    {
        Name = "slow-group",
        Group = FaultGroup.Network,
        Summary = "With several Raft groups, delays a follower's default group. Its other groups then get writes "
            + "before it knows of the latest key change.",
        Traits = FaultTraits.SwarmOnly | FaultTraits.DrawnLast | FaultTraits.Sporadic,
        Proof = new("group-ahead-of-keys"),
    };

    public override ImmutableArray<Witness> Witnesses() =>
        [EffectWitness.Of(Effect.GroupDelayed, "nothing was sent to its default group", WitnessMoment.Healed)];

    public override Obstacle? ObstacleOn(MachineAbilities machine) =>
        machine.Packets ? new Obstacle("one port of a container cannot be delayed", "use --driver process") : null;

    public override Obstacle? ObstacleWith(PlanSettings settings) => SeveralGroups.Require(settings);

    public override Episode PlanEpisode(Chance chance) =>
        Episode.Of(this with { Targets = [chance.Follower()] }, chance.Seconds(2, 4));

    protected override Task<string?> HurtAsync(FaultScene scene, string node, CancellationToken cancellationToken)
    {
        scene.Cluster.Network.DelayPort(scene.Node(node).Admin, Delay);
        return Task.FromResult<string?>(null);
    }

    protected override Task<string?> RepairAsync(FaultScene scene, string node, CancellationToken cancellationToken)
    {
        var delayed = scene.Cluster.Network.DelayPort(scene.Node(node).Admin, TimeSpan.Zero);
        EffectWitness.Record(scene, this, node, Effect.GroupDelayed, delayed);
        return Task.FromResult<string?>(null);
    }
}
