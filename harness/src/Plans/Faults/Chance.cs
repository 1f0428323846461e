using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Seeds;

namespace Elastickv.Jepsen.Harness.Plans.Faults;

/// <summary>
/// The generator context from which faults draw random targets and durations. To outlast an election, a fault must last
/// well over 4 s, since election and leader step-down timeouts are 2 to 4 s.
/// </summary>
internal sealed class Chance(int nodes, SeededRandom random)
{
    public int Nodes => nodes;

    public int Groups { get; init; } = 1;

    public SeededRandom Random => random;

    /// <summary>Picks the leader half of the time, and otherwise a random follower.</summary>
    public string AnyNode() => nodes == 1 || random.NextBoolean() ? FaultTarget.Leader : Follower();

    /// <summary>Picks a random follower, or the leader in a single-node cluster.</summary>
    public string Follower() => nodes == 1 ? FaultTarget.Leader : FaultTarget.Follower(1 + random.Next(nodes - 1));

    /// <summary>Picks a random minority of maximum size, with at least one node.</summary>
    public ImmutableArray<string> Minority()
    {
        var ids = NodeIds.All(nodes).ToArray();
        random.Shuffle(ids);
        return [.. ids.Take(Math.Max(1, (nodes - 1) / 2)).Order(StringComparer.Ordinal)];
    }

    public TimeSpan Seconds(double least, double most) => random.Between(TimeSpan.FromSeconds(least), TimeSpan.FromSeconds(most));
}
