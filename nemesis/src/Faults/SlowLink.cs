using System.Collections.Immutable;
using System.Globalization;
using System.Text.Json.Serialization;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Links;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>Adds latency to all traffic between the targets and the other nodes.</summary>
internal sealed record SlowLink : LinkFault
{
    internal override FaultDescription Description => new()
    {
        Name = "slow-link",
        Group = FaultGroup.Network,
        Summary = "Adds latency between a node and its peers.",
        Traits = FaultTraits.Sporadic,
    };

    /// <summary>The added latency in each direction, serialized in seconds.</summary>
    [JsonRequired]
    public TimeSpan Delay { get; init; }

    public override Obstacle? ObstacleOn(MachineAbilities machine) =>
        machine.Delays
            ? null
            : new Obstacle(
                "the kernel has no netem, so packets cannot be delayed",
                "run modprobe sch_netem on the Docker host, or use --driver process");

    public override ImmutableArray<Witness> Witnesses() => [LinkWitness.Delayed];

    public override Episode PlanEpisode(Chance chance) =>
        Episode.Of(this with { Targets = [chance.AnyNode()], Delay = chance.Seconds(0.03, 0.15) }, chance.Seconds(1.5, 2.5));

    public override async Task<string?> BeginAsync(FaultScene scene, CancellationToken cancellationToken)
    {
        await SlowAsync(scene, Delay, 0, cancellationToken);
        return string.Create(CultureInfo.InvariantCulture, $"by {Delay.TotalMilliseconds:0} ms in each direction");
    }
}
