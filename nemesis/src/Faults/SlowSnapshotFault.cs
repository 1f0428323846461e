using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Links;
using Elastickv.Jepsen.Nemesis.Nodes;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>Makes a follower need a snapshot, and throttles its links so that the transfer can be disturbed.</summary>
internal abstract record SlowSnapshotFault : PartitionFault
{
    /// <summary>The throttled bandwidth: enough for heartbeats, but slow for a snapshot.</summary>
    protected const int BytesPerSecond = 10_000;

    protected const double Seconds = 6;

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

            // Drop buffered data, which contains the entries that the follower lacks.
            await new Reset { Nodes = Nodes }.BeginAsync(scene, cancellationToken);
            var detail = await base.EndAsync(scene, cancellationToken);

            // A leader sends its snapshot as soon as the follower answers again.
            if (before is { } stale
                && await scene.WaitForPositionAsync(node, now => now.Follows, Seconds, cancellationToken)
                && await scene.Control.FindLeaderAsync(TimeSpan.Zero, cancellationToken) is { } leader
                && (await scene.ReadPositionAsync(leader, cancellationToken))?.Snapshot > stale.Logged)
            {
                await DisturbAsync(scene, leader, node, stale.Logged, cancellationToken);
            }

            return detail;
        }
        finally
        {
            await throttle.EndAsync(scene, cancellationToken);
        }
    }

    /// <summary>
    /// Disrupts the snapshot transfer. The follower's last index stays at <paramref name="logged"/> until the snapshot
    /// arrives.
    /// </summary>
    protected abstract Task DisturbAsync(
        FaultScene scene, INode leader, INode follower, ulong logged, CancellationToken stop);
}
