using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Harness.Runs.Logs;

namespace Elastickv.Jepsen.Harness.Runs.Workers;

/// <summary>
/// Checks liveness after healing, by writing through each node until it acknowledges or the time limit passes.
/// </summary>
internal sealed class LivenessProbe(ICluster cluster, IWorkload workload, HistoryLog history, ProcessNumbers numbers, Timeline timeline, TimeProvider time)
{
    /// <summary>How long a healed cluster may take until every node serves writes: two elections and a slow start.</summary>
    public static readonly TimeSpan Limit = TimeSpan.FromSeconds(20);

    /// <summary>The shorter time limit used when no majority is running after healing.</summary>
    private static readonly TimeSpan LimitWithoutQuorum = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan FreshKeyDelay = TimeSpan.FromSeconds(4);

    /// <summary>How long after the time limit a pending attempt is cancelled.</summary>
    private static readonly TimeSpan Overrun = TimeSpan.FromMilliseconds(250);

    internal RequestPolicy? Policy { get; init; }

    /// <summary>Whether a node is stopped, and nothing is starting or repairing it.</summary>
    internal Func<INode, bool> IsDown { get; init; } = _ => false;

    /// <summary>The nodes that acknowledged no probe. Set by <c>RunAsync</c>.</summary>
    internal ImmutableArray<INode> Unresponsive { get; private set; } = [];

    /// <returns>Whether a write through any node was acknowledged.</returns>
    public async Task<bool> RunAsync(CancellationToken cancellationToken)
    {
        var running = cluster.Nodes.Count(node => node.State == NodeState.Running);
        var areFew = running <= cluster.Nodes.Count / 2;
        if (areFew)
            timeline.Record(
                RunEventKind.Note, RunNote.NoMajority, $"only {running} of {cluster.Nodes.Count} nodes were running");
        var limit = running == 0 ? TimeSpan.Zero : areFew ? LimitWithoutQuorum : Limit;
        using var overrun = new CancellationTokenSource(limit + Overrun, time);
        using var abort = CancellationTokenSource.CreateLinkedTokenSource(overrun.Token, cancellationToken);
        var served = await Task.WhenAll(cluster.Nodes.Select(node => ProbeAsync(node, limit, abort.Token, cancellationToken)));
        Unresponsive = [.. cluster.Nodes.Where((_, index) => !served[index])];
        return served.Contains(true);
    }

    private async Task<bool> ProbeAsync(INode node, TimeSpan limit, CancellationToken abort, CancellationToken cancellationToken)
    {
        await using var session = new ClientSession(node, workload, history, numbers) { Policy = Policy };
        var downSince = time.GetTimestamp();
        return await RepeatAsync(
            isFresh => TryAsync(session, isFresh, abort), GiveUpIfDown, limit, cancellationToken);

        bool GiveUpIfDown()
        {
            if (!IsDown(node))
                downSince = time.GetTimestamp();
            if (time.GetElapsedTime(downSince) < LimitWithoutQuorum)
                return false;
            timeline.Record(RunEventKind.Note, RunNote.StillDown, [node.Id], "it could not be kept running");
            return true;
        }
    }

    /// <summary>
    /// Retries the workload's write until it succeeds. After a delay, alternates with writes to a fresh key, to
    /// distinguish locked keys from an unavailable cluster.
    /// </summary>
    private async Task<bool> RepeatAsync(
        Func<bool, Task<bool>> tryAsync, Func<bool> givesUp, TimeSpan limit, CancellationToken cancellationToken)
    {
        var (began, isFresh, isLive) = (time.GetTimestamp(), false, false);
        await Repeat.UntilAsync(TryNextAsync, Pause, limit, time, cancellationToken);
        return isLive;

        async Task<bool> TryNextAsync(CancellationToken _)
        {
            isFresh = !isFresh && !isLive && time.GetElapsedTime(began) > FreshKeyDelay;
            var isServed = await tryAsync(isFresh);
            isLive |= isServed;
            return isServed ? !isFresh : givesUp();
        }
    }

    private bool SuitsEveryNode(RequestKind kind) => !kind.NeedsLeader && Policy?.Allows(kind) != false;

    private async Task<bool> TryAsync(ClientSession session, bool isFresh, CancellationToken abort) =>
        await session.TryInvokeAsync(
            slot => workload.TryProbe(slot with { WantsFreshKey = isFresh }, SuitsEveryNode), abort)
            is { Type: OperationType.Ok };
}
