using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Links;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>Drops a fraction of the packets between the targets and the other nodes.</summary>
internal sealed record PacketLoss : PacketFault
{
    internal override FaultDescription Description => new()
    {
        Name = "packet-loss",
        Group = FaultGroup.Network,
        Summary = "Drops a fraction of the packets between a node and its peers.",
        Traits = FaultTraits.Sporadic,
    };

    public override ImmutableArray<Witness> Witnesses() => [LinkWitness.Lost];

    protected override Task HurtAsync(INetwork network, string from, string to, CancellationToken cancellationToken) =>
        network.LoseAsync(from, to, Share, cancellationToken);
}
