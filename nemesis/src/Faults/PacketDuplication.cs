using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Links;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>Duplicates a fraction of the packets between the targets and the other nodes.</summary>
internal sealed record PacketDuplication : PacketFault
{
    internal override FaultDescription Description => new()
    {
        Name = "packet-duplication",
        Group = FaultGroup.Network,
        Summary = "Duplicates a fraction of the packets between a node and its peers.",
        Traits = FaultTraits.Sporadic,
    };

    public override ImmutableArray<Witness> Witnesses() => [LinkWitness.Duplicated];

    protected override Task HurtAsync(INetwork network, string from, string to, CancellationToken cancellationToken) =>
        network.DuplicateAsync(from, to, Share, cancellationToken);

    private protected override Obstacle? ObstacleToPackets(MachineAbilities machine) =>
        machine.DuplicationObstacle is { } reason
            ? new Obstacle(reason, "run modprobe xt_TEE on the Docker host")
            : null;
}
