using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Links;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>One node, as a rule the leader, is cut off from all others in both directions, for longer than an election takes.</summary>
internal sealed record PartitionLeader : PartitionFault
{
    internal override FaultDescription Description => new()
    {
        Name = "partition-leader",
        Group = FaultGroup.Network,
        Summary = "Partitions the leader from its peers until they elect a new one. It must not acknowledge writes or "
            + "serve stale reads.",
        Traits = FaultTraits.Disables | FaultTraits.Sporadic | FaultTraits.Essential | FaultTraits.DueAfterCutover,
    };

    public override ImmutableArray<Witness> Witnesses() => [RaftWitness.OtherLeaderElected, LinkWitness.Cut];

    public override Episode PlanEpisode(Chance chance) => Episode.Of(this with { Targets = [FaultTarget.Leader] }, chance.Seconds(4.8, 5.6));
}
