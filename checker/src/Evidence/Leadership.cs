using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;

namespace Elastickv.Jepsen.Checker.Evidence;

/// <summary>Who led the Raft groups when, as far as the suite's polling saw it.</summary>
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

    /// <summary>The leaders of one group. The only group of a cluster may have no id.</summary>
    public Leadership InGroup(ulong? id) =>
        new([.. _groups.Find(group => (ulong)GroupOf(group[0]) == (id ?? 1)) ?? []]);

    /// <summary>False only if other nodes are known to have led every group.</summary>
    public bool MayLead(string? node, long time) =>
        !IsKnown || _groups.Exists(group => FindLeader(group, time) is not { } leader || leader == node);

    /// <summary>As <see cref="MayLead"/>, but allows for a change of leader that polling had not seen yet.</summary>
    public bool MayHaveTakenOver(string node, long time) => MayLead(node, time) || MayLead(node, time + PollingDelay);

    /// <summary>False only if the node is known to have led every group.</summary>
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
