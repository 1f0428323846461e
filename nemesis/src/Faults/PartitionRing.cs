using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Links;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>The targets, and then the other nodes, form a ring in which each reaches only its neighbours.</summary>
internal sealed record PartitionRing : PartitionFault
{
    internal override FaultDescription Description => new()
    {
        Name = "partition-ring",
        Group = FaultGroup.Network,
        Summary = "Leaves each node a majority, and no two nodes the same one. Of three, only the middle one reaches "
            + "both others.",
        Traits = FaultTraits.SwarmOnly | FaultTraits.CutsSomeLinks | FaultTraits.Disables | FaultTraits.Sporadic,
        Proof = new("orphan-serves-reads"),
    };

    public override Episode PlanEpisode(Chance chance)
    {
        // Followers send each other nothing, so the leader must not be the middle one of three.
        var followers = Enumerable.Range(1, chance.Nodes - 1).Select(FaultTarget.Follower).ToArray();
        chance.Random.Shuffle(followers);
        return Episode.Of(this with { Targets = [FaultTarget.Leader, .. followers] }, chance.Seconds(2.5, 3.5));
    }

    /// <summary>
    /// Returns the links to cut to form a ring. Three nodes form a chain instead, since their ring would be fully
    /// connected.
    /// </summary>
    internal static IEnumerable<(string From, string To)> FindCuts(IReadOnlyList<string> ring) =>
        from one in ring.Index()
        from other in ring.Index()
        let apart = Math.Abs(one.Index - other.Index)
        where (ring.Count == 3 ? apart : Math.Min(apart, ring.Count - apart)) > (ring.Count + 2) / 4
        select (one.Item, other.Item);

    private protected override IEnumerable<(string From, string To)> Links(FaultScene scene) =>
        FindCuts([.. Nodes.Union(scene.Cluster.Nodes.Select(node => node.Id), StringComparer.Ordinal)]);
}
