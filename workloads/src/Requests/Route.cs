using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans;

namespace Elastickv.Jepsen.Workloads.Requests;

/// <summary>The cluster topology that a request sequence runs on. The last node receives the requests.</summary>
/// <param name="Name">The name used in <c>route</c> lines.</param>
/// <param name="Description">The phrase appended to reported differences.</param>
internal sealed record Route(string Name, int Nodes, int Groups, string Description)
{
    public static readonly Route Direct = new("direct", 1, 1, "");
    public static readonly Route Follower = new("follower", 2, 1, " through a follower");
    public static readonly Route TwoGroups = new("two-groups", 1, 2, " at the leader of two groups");

    public static readonly Route SplitLeaders =
        new("second-leader", 2, 2, " at the leader of the second of two groups");

    public static readonly IReadOnlyList<Route> All = [Direct, Follower, SplitLeaders, TwoGroups];

    /// <summary>Like <c>SplitLeaders</c>, but with the test keys in the group that the receiving node leads.</summary>
    public static readonly Route OwnKeys = SplitLeaders with
    {
        // elastickv also looks for old rows of collections by their prefix and under d, and not by their key.
        Ranges = ShardLayout.Ranges(2)
            .Replace(",d:e=1,", ",d:e=2,", StringComparison.Ordinal)
            .Replace(",t:u=1,u:v=2,", ",t:u=2,u:v=1,", StringComparison.Ordinal)
            .Replace(",!de:a=1,", $",!de:!hs=1,{RowNames.RedisRanges},!zt:a=1,", StringComparison.Ordinal),
    };

    /// <summary>The value of <c>--shardRanges</c>; null for the usual one.</summary>
    public string? Ranges { get; init; }

    /// <summary>An optional configuration setting for the cluster's nodes.</summary>
    public SettingRow? Setting { get; init; }

    /// <summary>
    /// A key that the cluster can write. If two nodes lead, it lies beside the test keys, because elastickv refuses a
    /// write whose key and row have different leaders (U-23).
    /// </summary>
    public string ProbeKey => Name == SplitLeaders.Name ? "t1" : ProbeWrite.Key;

    /// <exception cref="FormatException">There is none of that name.</exception>
    public static Route Parse(string name) => All.FirstOrDefault(route => route.Name == name)
        ?? throw new FormatException($"the route is unknown: use {string.Join(", ", All.Select(one => one.Name))}");

    /// <summary>The node, counted from 0, that leads a group.</summary>
    public int FindLeader(int group) => Name == SplitLeaders.Name && group == 2 ? 1 : 0;
}
