using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Links;
using Elastickv.Jepsen.Nemesis.Nodes;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>Keeps a snapshot on its way to a follower until the leader has taken the next.</summary>
internal sealed record OvertakeSnapshot : PartitionFault
{
    /// <summary>Enough for heartbeats, and too little for a snapshot.</summary>
    private const int BytesPerSecond = 10_000;

    private const double Seconds = 6, ExtraSeconds = 2;

    public override string Name => "overtake-snapshot";

    public override string Summary =>
        "Throttles a snapshot on its way to a follower until the leader has taken the next. The follower must catch "
        + "up.";

    public override FaultTraits Traits => FaultTraits.SwarmOnly | FaultTraits.RunsAlone | FaultTraits.ForcesSnapshot;

    public override ImmutableArray<Witness> Witnesses() =>
        [EffectWitness.Of(Effect.SnapshotOvertaken, "no snapshot was taken during a transfer", WitnessMoment.Healed)];

    public override bool IsUsualWith(PlanSettings settings) => settings is { SnapshotCount: <= 100, Nodes: > 2 };

    public override Episode PlanEpisode(Chance chance)
    {
        var lag = new SnapshotLag().PlanEpisode(chance);
        return lag with { Parts = [lag.Parts[0] with { Fault = this with { Targets = [chance.Follower()] } }] };
    }

    public override async Task<string?> EndAsync(FaultScene scene, CancellationToken cancellationToken)
    {
        var node = scene.Node(Nodes[0]);
        var before = await scene.ReadPositionAsync(node, cancellationToken);
        var throttle = new NarrowLink { BytesPerSecond = BytesPerSecond, Nodes = Nodes };
        try
        {
            await throttle.BeginAsync(scene, cancellationToken);

            // What waits on the connections holds the entries that the follower lacks.
            foreach (var (inside, outside) in scene.Border(Nodes))
                await scene.Cluster.Network.ResetAsync(inside, outside, cancellationToken);
            var detail = await base.EndAsync(scene, cancellationToken);
            if (before is { } stale && await IsOvertakenAsync(scene, node, stale.Logged, cancellationToken))
            {
                EffectWitness.Record(scene, this, node.Id, Effect.SnapshotOvertaken);

                // The transfer may have begun later than the follower's first answer, after a reconnect.
                await scene.WaitForPositionAsync(node, now => now.Logged != stale.Logged, ExtraSeconds, cancellationToken);
            }

            return detail;
        }
        finally
        {
            await throttle.EndAsync(scene, cancellationToken);
        }
    }

    /// <summary>A leader sends its snapshot as soon as the follower answers again.</summary>
    private static async Task<bool> IsOvertakenAsync(FaultScene scene, INode node, ulong logged, CancellationToken stop)
    {
        if (!await scene.WaitForPositionAsync(node, now => now.Follows, Seconds, stop)
            || await scene.Control.FindLeaderAsync(TimeSpan.Zero, stop) is not { } leader
            || await scene.ReadPositionAsync(leader, stop) is not { } sent || sent.Snapshot <= logged)
        {
            return false;
        }

        return await scene.WaitForPositionAsync(leader, now => now.Snapshot > sent.Logged, Seconds, stop)
            && (await scene.ReadPositionAsync(node, stop))?.Logged == logged;
    }
}
