using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Runs.Logs;

namespace Elastickv.Jepsen.Harness.Runs.Recovery;

/// <summary>Detects and records unexpected node exits, and restarts each node a limited number of times.</summary>
internal sealed class ExitWatch(ICluster cluster, NodeKeeper keeper, Timeline timeline, TimeProvider time)
{
    private const int MaxRevivals = 5;
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan RecoveryLimit = TimeSpan.FromSeconds(10);

    public Task WatchAsync(CancellationToken cancellationToken) => Task.WhenAll(cluster.Nodes.Select(node => WatchAsync(node, cancellationToken)).ToList());

    private async Task WatchAsync(INode node, CancellationToken cancellationToken)
    {
        var revivals = 0;
        while (!cancellationToken.IsCancellationRequested)
        {
            await Task.Delay(PollInterval, time, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (keeper.IsAtWork(node) || keeper.IsExcused(node) || keeper.Find(node).RecordExit(timeline) is not { } exit)
                continue;
            if (PointRecovery.IsKill(node, exit) || ++revivals <= MaxRevivals)
                await keeper.ReviveAsync(node, RecoveryLimit, cancellationToken);
            else if (!exit.WithHost)
                keeper.GiveUp(node);
        }
    }
}
