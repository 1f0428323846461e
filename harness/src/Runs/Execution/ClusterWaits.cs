using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Clusters.Keys;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Harness.Runs.Execution;

/// <summary>Bounded waits for cluster conditions. Each returns whether its condition was met.</summary>
/// <param name="events">Watches the nodes' logs.</param>
/// <param name="rate">The clients' target operations per second.</param>
internal sealed class ClusterWaits(FaultScene scene, EventWatch events, int rate)
{
    /// <summary>
    /// The minimum log growth within <see cref="Timeout"/> that counts as progress. A node that rejects all writes may
    /// still log about one entry per second.
    /// </summary>
    private const int LeastProgress = 20;

    private static readonly TimeSpan LeastTimeout = TimeSpan.FromSeconds(12);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(25);
    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(1);

    /// <summary>The entries between two snapshots.</summary>
    public int SnapshotCount { get; init; }

    /// <summary>How long a wait goes on without progress.</summary>
    public TimeSpan Timeout => scene.Profile.ElectionTimeout(LeastTimeout);

    /// <summary>How many entries within <see cref="Timeout"/> count as progress.</summary>
    public ulong Progress => (ulong)Math.Min(LeastProgress, rate);

    /// <summary>Waits until <c>count</c> more entries are committed. Returns false if the log stops growing.</summary>
    /// <param name="report">Called with the number of entries so far.</param>
    public async Task<bool> ForEntriesAsync(int count, Action<ulong> report, CancellationToken cancellationToken)
    {
        if (await FirstCommittedAsync(cancellationToken) is not { } first)
            return false;
        var (mark, latest) = (first, first);
        while (await UntilAsync(AdvancesAsync, cancellationToken))
        {
            if (latest - first >= (ulong)count)
                return true;
            mark = latest;
        }

        return false;

        async Task<bool> AdvancesAsync(CancellationToken stop)
        {
            latest = Math.Max(latest, await CommittedAsync(stop) ?? 0);
            report(latest - first);
            return latest - first >= (ulong)count || latest - mark >= Progress;
        }
    }

    /// <summary>
    /// Waits until <c>count</c> more entries are committed, adding probe writes while the clients are too slow.
    /// </summary>
    public async Task<bool> FillLogAsync(int count, Action<ulong> report, CancellationToken cancellationToken)
    {
        const int EntriesPerSecond = 140;
        var (start, soFar, leader) = (scene.Time.GetTimestamp(), 0UL, (INode?)null);
        var wait = ForEntriesAsync(count, entries => report(soFar = entries), cancellationToken);
        while (!wait.IsCompleted)
        {
            leader ??= await scene.Control.FindLeaderAsync(TimeSpan.Zero, cancellationToken);
            var isSlow = soFar < scene.Time.GetElapsedTime(start).TotalSeconds * EntriesPerSecond;
            if (isSlow && leader is not null
                && !await scene.Control.TryWriteAsync(leader, 1, RequestTimeout, cancellationToken))
            {
                leader = null;
            }

            var pause = isSlow && leader is not null ? TimeSpan.FromMilliseconds(1) : PollInterval;
            await Task.Delay(pause, scene.Time, cancellationToken);
        }

        return await wait;
    }

    /// <summary>Waits until a running node is leader and a new entry is committed.</summary>
    public async Task<bool> ForLeaderAsync(CancellationToken cancellationToken) =>
        await UntilAsync(HasLeaderAsync, cancellationToken) && await ForEntriesAsync(1, _ => { }, cancellationToken);

    public Task<bool> ForStepDownAsync(CancellationToken cancellationToken) =>
        UntilAsync(async stop => !await HasLeaderAsync(stop), cancellationToken);

    /// <summary>
    /// Waits until every running node has a snapshot that covers what is committed now. A slow node gets more time
    /// while its log grows towards that snapshot.
    /// </summary>
    public async Task<bool> ForSnapshotAsync(CancellationToken cancellationToken)
    {
        if (await FirstCommittedAsync(cancellationToken) is not { } first)
            return false;
        var mark = first;
        while (!await UntilEveryNodeAsync(position => position.Snapshot >= first, cancellationToken))
        {
            var latest = await CommittedAsync(cancellationToken) ?? 0;
            if (latest < mark + Progress || latest > first + (2 * (ulong)SnapshotCount))
                return false;
            mark = latest;
        }

        return true;
    }

    public async Task<bool> ForLineAsync(string text, CancellationToken cancellationToken)
    {
        using var timer = new CancellationTokenSource(Timeout, scene.Time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(timer.Token, cancellationToken);
        try
        {
            await events.ForLineAsync(text, either.Token);
            return true;
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return false;
        }
    }

    /// <summary>
    /// Waits for the conditions that end a fault exclusion window. Returns false on timeout or cancellation.
    /// </summary>
    public async Task<bool> ForSettlingAsync(AvoidedFault rule, CancellationToken cancellationToken)
    {
        try
        {
            if (rule.Registered && !await UntilAsync(AreRegisteredAsync, cancellationToken))
                return false;
            if (rule.SnapshotAfterCutover && !await ForSnapshotAfterCutoverAsync(cancellationToken))
                return false;
            if ((rule.Entries > 0 || rule.AwaitsCatchUp) && !await ForAppliedAsync(rule.Entries, cancellationToken))
                return false;
            await Task.Delay(TimeSpan.FromSeconds(rule.Seconds), scene.Time, cancellationToken);
            return true;
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            return false;
        }
    }

    /// <summary>The last entry that any running node knows to be committed; null if none answers.</summary>
    public async Task<ulong?> CommittedAsync(CancellationToken cancellationToken) =>
        (await PositionsAsync(cancellationToken)).Max(position => position?.Committed);

    /// <summary>
    /// Waits until every node has a snapshot from after the Raft cutover. Gives up if the log stalls or grows by 1,000
    /// entries.
    /// </summary>
    private async Task<bool> ForSnapshotAfterCutoverAsync(CancellationToken cancellationToken)
    {
        const int MaxEntries = 1_000;
        var sidecars = await Task.WhenAll(scene.Cluster.Nodes.Select(node => node.ReadSidecarAsync(cancellationToken)));
        var cutover = sidecars.Max(content => SidecarContent.Parse(content)?.RaftCutover);
        for (var entries = 0; cutover > 0 && entries < MaxEntries; entries += LeastProgress)
        {
            if ((await PositionsAsync(cancellationToken)).All(position => position?.Snapshot >= cutover)
                && scene.Cluster.Nodes.All(node => node.State == NodeState.Running))
            {
                return true;
            }

            if (!await ForEntriesAsync(LeastProgress, _ => { }, cancellationToken))
                break;
        }

        return false;
    }

    public async Task<bool> ForAppliedAsync(int count, CancellationToken cancellationToken) =>
        await ForEntriesAsync(count, _ => { }, cancellationToken)
        && await FirstCommittedAsync(cancellationToken) is { } committed
        && await UntilEveryNodeAsync(position => position.Applied >= committed, cancellationToken);

    private async Task<bool> AreRegisteredAsync(CancellationToken cancellationToken)
    {
        try
        {
            if (await scene.Control.FindLeaderAsync(RequestTimeout, cancellationToken) is not { } leader)
                return false;
            var nodes = scene.Cluster.Nodes.Where(node => node.State != NodeState.Stopped);
            var answers = await Task.WhenAll(
                nodes.Select(node => scene.Control.IsRegisteredAsync(leader, node, RequestTimeout, cancellationToken)));
            return answers.All(isRegistered => isRegistered);
        }
        catch (GrpcException)
        {
            return false;
        }
    }

    private async Task<bool> HasLeaderAsync(CancellationToken cancellationToken) =>
        await scene.Control.FindLeaderAsync(TimeSpan.Zero, cancellationToken) is not null;

    private Task<ulong?> FirstCommittedAsync(CancellationToken cancellationToken) =>
        Repeat.UntilAsync(CommittedAsync, index => index is not null, PollInterval, Timeout, scene.Time, cancellationToken);

    private Task<bool> UntilEveryNodeAsync(Func<LogPosition, bool> holds, CancellationToken cancellationToken) => UntilAsync(
        async stop => (await PositionsAsync(stop)).All(position => position is { } known && holds(known)), cancellationToken);

    private Task<LogPosition?[]> PositionsAsync(CancellationToken cancellationToken) => Task.WhenAll(scene.Cluster.Nodes
        .Where(node => node.State == NodeState.Running)
        .Select(node => scene.Control.FindPositionAsync(node, RequestTimeout, cancellationToken)));

    private Task<bool> UntilAsync(Func<CancellationToken, Task<bool>> holds, CancellationToken cancellationToken) =>
        Repeat.UntilAsync(holds, PollInterval, Timeout, scene.Time, cancellationToken);
}
