using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Links;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>A minority is cut off from the majority, in both directions.</summary>
internal sealed record PartitionHalves : PartitionFault
{
    internal override FaultDescription Description => new()
    {
        Name = "partition-halves",
        Group = FaultGroup.Network,
        Summary = "Partitions a minority of the nodes from the majority. The minority must not acknowledge writes or "
            + "serve stale reads.",
        Traits = FaultTraits.Disables | FaultTraits.Sporadic,
    };

    public override Episode PlanEpisode(Chance chance) => Episode.Of(this with { Targets = chance.Minority() }, chance.Seconds(2.5, 3.5));
}
