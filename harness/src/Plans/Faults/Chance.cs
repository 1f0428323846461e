using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Seeds;

namespace Elastickv.Jepsen.Harness.Plans.Faults;

/// <summary>
/// What a fault draws while a random plan is made: whom it hurts and for how long. What is to outlast an election lasts well over 4 s: the election timeout is 2 s to 4 s, and a
/// leader without a quorum steps down within the same time.
/// </summary>
public sealed class Chance(int nodes, SeededRandom random)
{
    /// <summary>How many nodes the cluster has.</summary>
    public int Nodes => nodes;

    /// <summary>How many Raft groups it has.</summary>
    public int Groups { get; init; } = 1;

    public SeededRandom Random => random;

    /// <summary>As often the leader as everyone else together.</summary>
    public string AnyNode() => nodes == 1 || random.NextBoolean() ? FaultTarget.Leader : Follower();

    /// <summary>Not the leader, unless there is nobody else: who can be spared without an election.</summary>
    public string Follower() => nodes == 1 ? FaultTarget.Leader : FaultTarget.Follower(1 + random.Next(nodes - 1));

    /// <summary>As many nodes as the others can do without; at least one.</summary>
    public ImmutableArray<string> Minority()
    {
        var ids = NodeIds.All(nodes).ToArray();
        random.Shuffle(ids);
        return [.. ids.Take(Math.Max(1, (nodes - 1) / 2)).Order(StringComparer.Ordinal)];
    }

    /// <summary>A time between the two, in seconds.</summary>
    public TimeSpan Seconds(double least, double most) => random.Between(TimeSpan.FromSeconds(least), TimeSpan.FromSeconds(most));
}
