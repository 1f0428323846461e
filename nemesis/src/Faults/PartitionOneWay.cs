using System.Text.Json.Serialization;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Links;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>What one node sends is lost, or what it is sent.</summary>
public sealed record PartitionOneWay : PartitionFault
{
    public override string Name => "partition-one-way";

    public override FaultTraits Traits => base.Traits | FaultTraits.CutsSomeLinks;

    public override string Summary => "Drops the leader's Raft traffic in one direction only, inbound or outbound.";

    /// <summary>Which bytes are lost, as the target sees them.</summary>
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
