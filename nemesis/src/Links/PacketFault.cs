using System.Globalization;
using System.Text.Json.Serialization;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Nemesis.Links;

/// <summary>
/// Base class for faults that affect a random fraction of the packets between the targets and the other nodes.
/// </summary>
internal abstract record PacketFault : LinkFault
{
    /// <summary>The fraction of packets affected, strictly between 0 and 1.</summary>
    [JsonRequired]
    public double Share
    {
        get;
        init => field = value is > 0 and < 1 ? value : throw new PlanException("share must be above 0 and below 1.");
    }

    public sealed override Obstacle? ObstacleOn(MachineAbilities machine) =>
        machine.Packets
            ? ObstacleToPackets(machine)
            : new Obstacle("the process driver proxies TCP streams and cannot act on packets", "use --driver docker");

    /// <summary>Plans the fault on a random node, affecting 5% to 40% of its packets.</summary>
    public sealed override Episode PlanEpisode(Chance chance) =>
        Episode.Of(this with { Targets = [chance.AnyNode()], Share = Math.Round(0.05 + chance.Random.NextDouble() * 0.35, 2) }, chance.Seconds(2, 3.5));

    public sealed override async Task<string?> BeginAsync(FaultScene scene, CancellationToken cancellationToken)
    {
        foreach (var (inside, outside) in scene.Border(Nodes))
        {
            await HurtAsync(scene.NetworkOf(this), inside, outside, cancellationToken);
            await HurtAsync(scene.NetworkOf(this), outside, inside, cancellationToken);
        }

        return string.Create(CultureInfo.InvariantCulture, $"{Share * 100:0.#}% of packets");
    }

    /// <summary>Returns what the machine lacks for this fault besides packet filtering, or null if nothing.</summary>
    private protected virtual Obstacle? ObstacleToPackets(MachineAbilities machine) => null;

    /// <summary>Injects the fault on one directed link.</summary>
    protected abstract Task HurtAsync(INetwork network, string from, string to, CancellationToken cancellationToken);
}
