using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Runs.Logs;

namespace Elastickv.Jepsen.Harness.Runs.Recovery;

/// <summary>
/// Waits until every running node has applied the leader's commit index, so that disks can be compared. TCP backoff can
/// delay this well after a partition heals. Nodes that time out or stall are recorded.
/// </summary>
internal sealed class CatchUp(ICluster cluster, IClusterControl control, Timeline timeline, TimeProvider time)
{
    /// <summary>
    /// The catch-up timeout, which covers TCP backoff after a one-minute partition plus a snapshot transfer.
    /// </summary>
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(60);

    /// <summary>
    /// How long a connected follower may apply nothing, which allows for a snapshot transfer on a busy machine.
    /// </summary>
    private static readonly TimeSpan StandstillLimit = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan LeaderLimit = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    /// <summary>The Raft group being checked; null in a single-group cluster.</summary>
    internal int? Group { get; init; }

    /// <param name="isOutside">Whether a node is not a member, and so is not waited for.</param>
    /// <returns>The running nodes that did not catch up.</returns>
    public async Task<ImmutableArray<string>> WaitAsync(Func<INode, bool> isOutside, CancellationToken cancellationToken)
    {
        // A node counts as settled only if its position is recorded, so one slow answer must not end the wait.
        var target = await Repeat.UntilAsync(
            CommittedAsync, index => index is not null, Pause, LeaderLimit, time, cancellationToken);
        if (target is not { } committed)
            return [];
        var running = cluster.Nodes.Where(node => node.State == NodeState.Running).ToList();
        var areUp = await Task.WhenAll(running.Select(node => WaitAsync(node, isOutside(node) ? TimeSpan.Zero : Limit, committed, cancellationToken)));
        return [.. running.Where((_, place) => !areUp[place]).Select(node => node.Id)];
    }

    private async Task<bool> WaitAsync(INode node, TimeSpan limit, ulong committed, CancellationToken cancellationToken)
    {
        using var wait = timeline.Waits.Begin($"{node.Id} to apply entry {committed}");
        var start = time.GetTimestamp();
        var (last, polled) = ((LogPosition?)null, start);
        var (idle, standstill) = (TimeSpan.Zero, TimeSpan.Zero);
        await Repeat.UntilAsync(
            async stop =>
            {
                var position = await control.FindPositionAsync(node, RequestTimeout, stop);

                // Time beyond one pause and one request is a stall of the suite, in which the node may not have run either.
                var now = time.GetTimestamp();
                var watched = TimeSpan.FromTicks(Math.Min(time.GetElapsedTime(polled, now).Ticks, (Pause + RequestTimeout).Ticks));
                var hasMoved = (position?.Applied, position?.Logged, position?.Snapshot) != (last?.Applied, last?.Logged, last?.Snapshot);
                idle = hasMoved ? TimeSpan.Zero : idle + watched;
                standstill = position is { Follows: true } seen && seen.Applied == last?.Applied ? standstill + watched : TimeSpan.Zero;
                (last, polled) = (position, now);
                return last?.Applied >= committed || node.State != NodeState.Running || standstill >= StandstillLimit;
            },
            Pause,
            limit,
            time,
            cancellationToken);
        var applied = last?.Applied;
        if (last is { } known && limit > TimeSpan.Zero)
        {
            var observed = new ReplicaObserved(known.Applied, committed, known.Snapshot, idle.TotalSeconds)
            {
                Group = Group,
                Members = applied >= committed ? await ListMembersAsync(node, cancellationToken) : null,
            };
            timeline.RecordData(RaftObserved.Kind, ReplicaObserved.Name, [node.Id], observed);
        }

        if (applied >= committed || node.State != NodeState.Running)
            return true;
        timeline.Record(RunEventKind.Note, RunNote.NotCaughtUp, [node.Id], string.Create(
            CultureInfo.InvariantCulture,
            $"after {time.GetElapsedTime(start).TotalSeconds:0} s its applied index is "
            + $"{applied?.ToString(CultureInfo.InvariantCulture) ?? "unknown"}, and the commit index is {committed}"));
        return false;
    }

    private async Task<string?> ListMembersAsync(INode node, CancellationToken cancellationToken)
    {
        try
        {
            var members = await control.GetMembersAsync(node, RequestTimeout, cancellationToken);
            return string.Join(", ", members.Select(member => member.IsLearner ? $"{member.Id} (learner)" : member.Id).Order(StringComparer.Ordinal));
        }
        catch (GrpcException)
        {
            return null;
        }
    }

    /// <summary>Returns the leader's commit index, or null if no leader responds.</summary>
    private async Task<ulong?> CommittedAsync(CancellationToken cancellationToken) =>
        await control.FindLeaderAsync(LeaderLimit, cancellationToken) is { } leader ? (await control.FindPositionAsync(leader, RequestTimeout, cancellationToken))?.Committed : null;
}
