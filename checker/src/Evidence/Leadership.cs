using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;

namespace Elastickv.Jepsen.Checker.Evidence;

/// <summary>The leader of each Raft group over time, as observed by the suite's polling.</summary>
internal sealed class Leadership(ImmutableArray<RunEvent> timeline)
{
    /// <summary>How long a change of leader may go unnoticed, in nanoseconds.</summary>
    private const long PollingDelay = 500_000_000;

    private readonly List<List<RunEvent>> _groups =
        [.. timeline.Where(IsChange).GroupBy(GroupOf, (_, changes) => changes.ToList())];

    /// <summary>Whether the run recorded leaders at all. Early releases did not.</summary>
    public bool IsKnown => _groups.Count > 0;

    public static bool IsChange(RunEvent entry) => entry.Data is GroupLeaderSeen
        or RaftObserved { Change: RaftChange.LeaderFound or RaftChange.LeaderElected or RaftChange.LeaderLost };

    /// <summary>The node that leads after a change; null if none does.</summary>
    public static string? LeaderAfter(RunEvent change) =>
        change.Data is RaftObserved { Change: RaftChange.LeaderLost } ? null : change.Nodes.FirstOrDefault();

    /// <summary>Restricts the leader history to one Raft group. A null id means group 1.</summary>
    public Leadership InGroup(ulong? id) =>
        new([.. _groups.Find(group => (ulong)GroupOf(group[0]) == (id ?? 1)) ?? []]);

    /// <summary>
    /// Checks whether a node may have led some group at a time. False only if every group had another known leader.
    /// </summary>
    public bool MayLead(string? node, long time) =>
        !IsKnown || _groups.Exists(group => FindLeader(group, time) is not { } leader || leader == node);

    /// <summary>
    /// Checks <see cref="MayLead"/>, also allowing for a leader change that polling had not yet seen.
    /// </summary>
    public bool MayHaveTakenOver(string node, long time) => MayLead(node, time) || MayLead(node, time + PollingDelay);

    /// <summary>
    /// Checks whether a node may have been a follower in some group at a time, allowing for the polling delay.
    /// </summary>
    public bool MayFollow(string? node, long time) =>
        !IsKnown
        || _groups.Exists(group => FindLeader(group, time) != node || FindLeader(group, time + PollingDelay) != node);

    /// <summary>The first moment within a period at which a node was seen to lead; null if it was not.</summary>
    public long? FindFirstLead(string node, long begin, long end) =>
        _groups.Exists(group => FindLeader(group, begin) == node)
            ? begin
            : _groups.SelectMany(group => group)
                .Where(change => change.Time >= begin && change.Time <= end && LeaderAfter(change) == node)
                .Min(change => (long?)(change.Time - PollingDelay));

    private static int GroupOf(RunEvent change) => (change.Data as GroupLeaderSeen)?.Group ?? 1;

    private static string? FindLeader(List<RunEvent> changes, long time) =>
        changes.FindLast(change => change.Time <= time) is { } last ? LeaderAfter(last) : null;
}
