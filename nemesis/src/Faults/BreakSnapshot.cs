using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Nodes;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>
/// Resets a follower's connection during a snapshot transfer. Neither node restarts, so both must clean up the failed
/// transfer while running.
/// </summary>
internal sealed record BreakSnapshot : SlowSnapshotFault
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(20);

    internal override FaultDescription Description => new()
    {
        Name = "break-snapshot",
        Group = FaultGroup.Network,
        Summary = "Resets the connections of a follower while a snapshot is on its way. The leader must send another, "
            + "and the follower must not install a part.",
        Traits = FaultTraits.SwarmOnly | FaultTraits.RunsAlone | FaultTraits.ForcesSnapshot | FaultTraits.DrawnLast
            | FaultTraits.Disables | FaultTraits.Sporadic,
        Proof = new("snapshot-failure-unreported"),
    };

    public override ImmutableArray<Witness> Witnesses() =>
        [EffectWitness.Of(Effect.SnapshotBroken, "no snapshot was on its way", WitnessMoment.Healed)];

    public override Obstacle? ObstacleOn(MachineAbilities machine) => new Reset().ObstacleOn(machine);

    protected override async Task DisturbAsync(
        FaultScene scene, INode leader, INode follower, ulong logged, CancellationToken stop)
    {
        var before = CountBytes();
        var sent = await Repeat.UntilAsync(
            _ => Task.FromResult(CountBytes() - before), bytes => bytes >= BytesPerSecond, PollInterval,
            TimeSpan.FromSeconds(Seconds), scene.Time, stop);
        await scene.Cluster.Network.ResetAsync(leader.Id, follower.Id, stop);
        if ((await scene.ReadPositionAsync(follower, stop))?.Logged == logged)
            EffectWitness.Record(scene, this, follower.Id, Effect.SnapshotBroken, sent);

        long CountBytes() => scene.Cluster.Network.Traffic
            .Where(link => link.From == leader.Id && link.To == follower.Id).Sum(link => link.Forwarded);
    }
}
