using System.Text.Json.Serialization;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Links;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>Drops a node's inbound or outbound peer traffic, but not both.</summary>
internal sealed record PartitionOneWay : PartitionFault
{
    internal override FaultDescription Description => new()
    {
        Name = "partition-one-way",
        Group = FaultGroup.Network,
        Summary = "Drops the leader's Raft traffic in one direction only, inbound or outbound.",
        Traits = FaultTraits.CutsSomeLinks | FaultTraits.Disables | FaultTraits.Sporadic,
    };

    /// <summary>The direction of the dropped traffic, relative to the target.</summary>
    [JsonRequired]
    [JsonIgnore(Condition = JsonIgnoreCondition.Never)]
    public LinkDirection Direction { get; init; }

    protected override LinkDirection? Lost => Direction;

    public override Episode PlanEpisode(Chance chance)
    {
        var direction = chance.Random.NextBoolean() ? LinkDirection.Inbound : LinkDirection.Outbound;
        return Episode.Of(this with { Targets = [FaultTarget.Leader], Direction = direction }, chance.Seconds(4.4, 5));
    }
}
