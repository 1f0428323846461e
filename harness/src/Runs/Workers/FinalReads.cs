using System.Collections.Concurrent;
using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Harness.Runs.Logs;

namespace Elastickv.Jepsen.Harness.Runs.Workers;

/// <summary>Runs the workload's final reads on the nodes at the end of a run.</summary>
internal sealed class FinalReads(ICluster cluster, IWorkload workload, HistoryLog history, ProcessNumbers numbers, Timeline timeline, TimeProvider time)
{
    private const int ClientsPerNode = 4;

    /// <summary>
    /// The number of attempts to read each key. Fewer are made while writes fail, so that reads which also write do not
    /// exhaust the time limit.
    /// </summary>
    private const int TriesPerKey = 20, TriesWithoutWrites = 2;

    /// <summary>The time limit for one node's final reads, before scaling for a slow cluster.</summary>
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(30);

    /// <summary>The shorter time limit for a node that already failed the liveness probe.</summary>
    private static readonly TimeSpan LimitWithoutWrites = TimeSpan.FromSeconds(4.5);

    /// <summary>The time limit when no majority is running, enough for one attempt that should fail.</summary>
    private static readonly TimeSpan LimitWithoutQuorum = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(200);

    internal RequestPolicy? Policy { get; init; }

    /// <summary>The nodes that failed the liveness probe.</summary>
    internal ImmutableArray<INode> Unresponsive { get; init; } = [];

    /// <param name="isServing">Whether the cluster takes writes.</param>
    /// <param name="isOutside">Whether a node is not a member, and so is skipped.</param>
    public async Task RunAsync(bool isServing, Func<INode, bool> isOutside, CancellationToken cancellationToken)
    {
        // Reads that also write, such as the drain of a queue, come last: they may use up the time.
        var reads = workload.ReadEverything().Where(IsAllowed).OrderBy(read => workload.KindOf(read).Writes).ToList();
        timeline.Record(RunEventKind.FinalReads, "final-reads", $"{reads.Count} keys from {cluster.Nodes.Count} nodes");
        var byRoute = reads.ToLookup(read => Policy is not null && workload.KindOf(read).NeedsLeader);
        var readers = cluster.Nodes
            .Where(node => !isOutside(node))
            .Select(node => ReadAllAsync(node, byRoute[false], isServing && !Unresponsive.Contains(node), cancellationToken))
            .Append(ReadAllAsync(node: null, byRoute[true], isServing, cancellationToken));
        await Task.WhenAll(readers.ToList());
    }

    /// <summary>Sends the reads through one node or, if that is null, through the leader.</summary>
    private async Task ReadAllAsync(
        INode? node, IEnumerable<Invocation> reads, bool takesWrites, CancellationToken cancellationToken)
    {
        using var limit = new CancellationTokenSource(ChooseLimit(takesWrites), time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(limit.Token, cancellationToken);
        var waiting = new ConcurrentQueue<Invocation>(reads);
        var tries = takesWrites ? TriesPerKey : TriesWithoutWrites;
        await Task.WhenAll(Enumerable.Range(0, Math.Min(ClientsPerNode, waiting.Count)).Select(_ => RunClientAsync()).ToList());

        async Task RunClientAsync()
        {
            if (node is null)
            {
                await using var sessions = new LeaderSessions(Policy!, workload, history, numbers);
                await ReadAsync(sessions.FindAsync, waiting, tries, either.Token);
                return;
            }

            await using var session = new ClientSession(node, workload, history, numbers) { Policy = Policy };
            await ReadAsync(() => Task.FromResult<ClientSession?>(session), waiting, tries, either.Token);
        }
    }

    private TimeSpan ChooseLimit(bool takesWrites) => cluster.Nodes.Count(node => node.State == NodeState.Running) switch
    {
        _ when takesWrites => Limit * (Policy?.Backpressure.TimeoutFactor ?? 1),
        0 => TimeSpan.Zero,
        var running => running <= cluster.Nodes.Count / 2 ? LimitWithoutQuorum : LimitWithoutWrites,
    };

    private async Task ReadAsync(
        Func<Task<ClientSession?>> findSession, ConcurrentQueue<Invocation> waiting, int maxTries, CancellationToken cancellationToken)
    {
        try
        {
            while (waiting.TryDequeue(out var read))
            {
                var tries = 0;
                await Repeat.UntilAsync(
                    async _ => !IsAllowed(read) || await TryAsync(read) || ++tries == maxTries,
                    Pause,
                    Timeout.InfiniteTimeSpan,
                    time,
                    cancellationToken);
            }
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            // What was not read by now stays unread.
        }

        async Task<bool> TryAsync(Invocation read) => await findSession() is { } session
            && (await session.InvokeAsync(_ => read, cancellationToken)).Type == OperationType.Ok;
    }

    private bool IsAllowed(Invocation read) => Policy?.Allows(workload.KindOf(read)) != false;
}
