using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Nodes;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>Throttles a snapshot transfer to a follower until the leader has taken a newer snapshot.</summary>
internal sealed record OvertakeSnapshot : SlowSnapshotFault
{
    private const double ExtraSeconds = 2;

    internal override FaultDescription Description => new()
    {
        Name = "overtake-snapshot",
        Group = FaultGroup.Network,
        Summary = "Throttles a snapshot on its way to a follower until the leader has taken the next. The follower "
            + "must catch up.",
        Traits = FaultTraits.SwarmOnly | FaultTraits.RunsAlone | FaultTraits.ForcesSnapshot | FaultTraits.Disables
            | FaultTraits.Sporadic,
        Proof = new("snapshot-success-unreported"),
    };

    public override ImmutableArray<Witness> Witnesses() =>
        [EffectWitness.Of(Effect.SnapshotOvertaken, "no snapshot was taken during a transfer", WitnessMoment.Healed)];

    protected override async Task DisturbAsync(
        FaultScene scene, INode leader, INode follower, ulong logged, CancellationToken stop)
    {
        if (await scene.ReadPositionAsync(leader, stop) is { } sent
            && await scene.WaitForPositionAsync(leader, now => now.Snapshot > sent.Logged, Seconds, stop)
            && (await scene.ReadPositionAsync(follower, stop))?.Logged == logged)
        {
            EffectWitness.Record(scene, this, follower.Id, Effect.SnapshotOvertaken);

            // The transfer may have begun later than the follower's first answer, after a reconnect.
            await scene.WaitForPositionAsync(follower, now => now.Logged != logged, ExtraSeconds, stop);
        }
    }
}
