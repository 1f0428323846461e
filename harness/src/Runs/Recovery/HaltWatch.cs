using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Runs.Logs;

namespace Elastickv.Jepsen.Harness.Runs.Recovery;

/// <summary>
/// Detects nodes whose process still runs with closed ports, as after a failed apply. Ends its peers' streams, for
/// which it waits before it exits. If it stays, records the halt as an exit with its fatal log line, then kills and
/// restarts the node.
/// </summary>
internal sealed class HaltWatch(ICluster cluster, IClusterControl control, NodeKeeper keeper, Timeline timeline, TimeProvider time)
{
    /// <summary>
    /// The number of consecutive failed connections that indicates a halt. A busy node responds late, but keeps its
    /// port open.
    /// </summary>
    private const int MaxFailedPolls = 6;
    private const int TailLines = 200;
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan RecoveryLimit = TimeSpan.FromSeconds(10);

    public Task WatchAsync(CancellationToken cancellationToken) => Task.WhenAll(cluster.Nodes.Select(node => WatchAsync(node, cancellationToken)).ToList());

    private async Task WatchAsync(INode node, CancellationToken cancellationToken)
    {
        var closed = 0;
        while (!cancellationToken.IsCancellationRequested)
        {
            await Task.Delay(PollInterval, time, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            closed = !keeper.IsAtWork(node) && node.State == NodeState.Running && await IsClosedAsync(node, cancellationToken) ? closed + 1 : 0;
            if (closed == 0 || keeper.IsAtWork(node) || node.State != NodeState.Running)
                continue;

            // A lost host also closes the ports, so require a fatal line in the node's log.
            if ((await node.ReadLogTailAsync(TailLines, cancellationToken))
                .LastOrDefault(LogLines.EngineStop.IsMatch) is not { } reason)
                continue;
            if (closed < MaxFailedPolls)
            {
                if (cluster.Machine.ResetObstacle is null)
                    await GracefulStop.DropPeersAsync(cluster.Network, node.Id, cluster.Nodes.Select(one => one.Id));
                continue;
            }

            closed = 0;
            var cause = keeper.IsExcused(node) ? ExitReason.Excused : ExitReason.Itself;
            await node.DumpAndKillAsync(CancellationToken.None);
            var halted = new NodeExited(ExitCode: null, reason) { Output = node.LastExit?.Output ?? [] };
            timeline.RecordData(RunEventKind.NodeExit, cause, [node.Id], halted);
            keeper.Find(node).NeedsCapture = cause == ExitReason.Itself;
            await keeper.ReviveAsync(node, RecoveryLimit, cancellationToken);
        }
    }

    private async Task<bool> IsClosedAsync(INode node, CancellationToken cancellationToken)
    {
        try
        {
            await control.GetPositionAsync(node, RequestTimeout, cancellationToken);
            return false;
        }
        catch (GrpcException exception)
        {
            return exception.Status == GrpcStatus.Unavailable;
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            return false;
        }
    }
}
