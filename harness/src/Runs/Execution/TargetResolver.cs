using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Harness.Runs.Execution;

/// <summary>Resolves fault targets, such as <c>leader</c>, to node ids at injection time.</summary>
internal sealed class TargetResolver(ICluster cluster, IClusterControl control, Func<string, ImmutableArray<string>> hurtBy)
{
    /// <summary>How long to wait for a leader: two elections of up to 4 s each.</summary>
    private static readonly TimeSpan LeaderLimit = TimeSpan.FromSeconds(8);

    internal NodeProfile Profile { get; init; } = NodeProfile.Assumed;

    /// <summary>Returns the ids of a fault's targets; empty if a required leader is not found.</summary>
    public Task<ImmutableArray<string>> ResolveAsync(Fault fault, CancellationToken cancellationToken) =>
        ResolveAsync(fault.Targets, cancellationToken);

    internal async Task<ImmutableArray<string>> ResolveAsync(
        ImmutableArray<string> targets, CancellationToken cancellationToken)
    {
        var leaders = new Dictionary<int, INode>();
        foreach (var group in targets.Select(GroupOf).OfType<int>().Distinct())
        {
            if (await control.ForGroup(group).FindLeaderAsync(Profile.ElectionTimeout(LeaderLimit), cancellationToken) is not { } leader)
                return [];
            leaders[group] = leader;
        }

        return
        [
            .. targets.SelectMany(target => Resolve(target, GroupOf(target) is { } group ? leaders[group] : null))
                .Distinct(StringComparer.Ordinal),
        ];
    }

    /// <summary>The group whose leader a target depends on; null if it depends on none.</summary>
    private static int? GroupOf(string target) =>
        target == FaultTarget.Leader || FaultTarget.FollowerOrdinal(target) is not null
            ? 1
            : FaultTarget.LeaderGroup(target);

    private ImmutableArray<string> Resolve(string target, INode? leader)
    {
        if (FaultTarget.SameAsFault(target) is { } earlier)
            return hurtBy(earlier);
        if (target == FaultTarget.Leader || FaultTarget.LeaderGroup(target) is not null)
            return [leader!.Id];
        return FaultTarget.FollowerOrdinal(target) is { } ordinal ? [After(leader!, ordinal).Id] : [target];
    }

    private INode After(INode leader, int ordinal)
    {
        var position = cluster.Nodes.Select((node, index) => (node, index)).First(entry => entry.node.Id == leader.Id).index;
        return cluster.Nodes[(position + ordinal) % cluster.Nodes.Count];
    }
}
