using System.Text.Json;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Steps;
using Elastickv.Jepsen.Harness.Runs.Logs;

namespace Elastickv.Jepsen.Harness.Runs.Execution;

/// <summary>Polls the nodes' status, records what changes, and lets steps wait for such moments.</summary>
/// <param name="scene">The cluster.</param>
/// <param name="timeline">Takes the changes, and tells of those of the membership.</param>
/// <param name="retained">How many entries a node keeps behind a snapshot, at most.</param>
internal sealed class RaftWatch(FaultScene scene, Timeline timeline, ulong retained)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(150);

    /// <summary>While a step is aimed at a moment.</summary>
    private static readonly TimeSpan FastPollInterval = TimeSpan.FromMilliseconds(10);
    private static readonly TimeSpan AskTimeout = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan MomentTimeout = TimeSpan.FromSeconds(8);

    private readonly Lock _lock = new();
    private readonly RaftTracker _tracker = new(retained);
    private int _waiting;

    /// <summary>Polls until cancelled. Each node has its own loop, so that one that hangs delays no other.</summary>
    public Task WatchAsync(CancellationToken cancellationToken) =>
        Task.WhenAll(scene.Cluster.Nodes.Select(node => WatchAsync(node, cancellationToken)).ToList());

    /// <summary>Waits for the next such moment, and returns the node at which it was seen; null if none came in time.</summary>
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

    /// <summary>A small snapshot may be installed between two polls. Right after that is the nearest moment.</summary>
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
                ? await scene.Control.FindPositionAsync(node, AskTimeout, cancellationToken)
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
