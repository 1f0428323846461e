using System.Text.Json;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Steps;
using Elastickv.Jepsen.Harness.Runs.Logs;

namespace Elastickv.Jepsen.Harness.Runs.Execution;

/// <summary>
/// Polls the nodes' Raft status, records elections and snapshot transfers, and lets steps wait for them.
/// </summary>
/// <param name="timeline">Receives the changes, and supplies membership events.</param>
/// <param name="retained">The maximum number of log entries retained before a snapshot.</param>
internal sealed class RaftWatch(FaultScene scene, Timeline timeline, ulong retained)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(150);

    /// <summary>The polling interval while a step is waiting for an event.</summary>
    private static readonly TimeSpan FastPollInterval = TimeSpan.FromMilliseconds(10);
    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan MomentTimeout = TimeSpan.FromSeconds(8);

    private readonly Lock _lock = new();
    private readonly RaftTracker _tracker = new(retained);
    private int _waiting;

    /// <summary>Polls until cancelled. Each node has its own loop, so that one that hangs delays no other.</summary>
    public Task WatchAsync(CancellationToken cancellationToken) =>
        Task.WhenAll(scene.Cluster.Nodes.Select(node => WatchAsync(node, cancellationToken)).ToList());

    /// <summary>
    /// Waits for the next event of this kind. Returns the node where it was seen, or null on timeout.
    /// </summary>
    public async Task<string?> WaitAsync(Moment moment, CancellationToken cancellationToken)
    {
        var seen = new TaskCompletionSource<string>(TaskCreationOptions.RunContinuationsAsynchronously);
        timeline.Recorded += Look;
        Interlocked.Increment(ref _waiting);
        try
        {
            return await seen.Task.WaitAsync(scene.Profile.ElectionTimeout(MomentTimeout), scene.Time, cancellationToken);
        }
        catch (TimeoutException)
        {
            return null;
        }
        finally
        {
            Interlocked.Decrement(ref _waiting);
            timeline.Recorded -= Look;
        }

        void Look(RunEvent happened)
        {
            if (MomentOf(happened.Data) == moment)
                seen.TrySetResult(happened.Nodes[0]);
        }
    }

    /// <summary>
    /// Returns the kind of plan trigger that an event fires, or null. An installed snapshot counts as a transfer, since
    /// a small transfer can finish between polls.
    /// </summary>
    private static Moment? MomentOf(EventData? data) => data switch
    {
        RaftObserved { Change: RaftChange.LeaderLost } => Moment.Election,
        RaftObserved { Change: RaftChange.LeaderElected } => Moment.NewLeader,
        RaftObserved { Change: RaftChange.SnapshotDue or RaftChange.SnapshotInstalled } => Moment.SnapshotTransfer,
        MembershipChanged { Failure: null } => Moment.MembershipChange,
        _ => null,
    };

    private async Task WatchAsync(INode node, CancellationToken cancellationToken)
    {
        while (true)
        {
            var position = node.State == NodeState.Running
                ? await scene.Control.FindPositionAsync(node, RequestTimeout, cancellationToken)
                : null;
            lock (_lock)
            {
                foreach (var (at, seen) in _tracker.Add(node.Id, position))
                    timeline.RecordData(RaftObserved.Kind, JsonNamingPolicy.KebabCaseLower.ConvertName($"{seen.Change}"), [at], seen);
            }

            await Task.Delay(Volatile.Read(ref _waiting) > 0 ? FastPollInterval : PollInterval, scene.Time, cancellationToken);
        }
    }
}
