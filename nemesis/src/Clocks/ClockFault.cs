using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Nodes;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Clocks;

/// <summary>The wall clock of a node is wrong, and the machine's is not. What orders values by it, lets keys expire or reads on a lease must not serve an old one.</summary>
public abstract record ClockFault : NodeFault
{
    /// <summary>The differences that are drawn, in seconds: below and above what a lease and a clock ceiling allow for.</summary>
    private static readonly double[] Usual = [0.2, 2, 5, 60, 3600];

    public sealed override string Group => "clock";

    /// <summary>By how much it is wrong, in seconds.</summary>
    [JsonRequired]
    public double Seconds { get; init; }

    public sealed override Obstacle? ObstacleOn(MachineAbilities machine) =>
        machine.ClockObstacle is { } reason
            ? new Obstacle(reason, "run as root, with the nodes on this machine (x86-64 or arm64)")
            : null;

    public override ImmutableArray<Witness> Witnesses() => [MachineWitness.ClockMoved];

    public sealed override Episode PlanEpisode(Chance chance) =>
        Episode.Of(this with { Targets = [chance.AnyNode()], Seconds = chance.Random.Pick(Usual) * (chance.Random.NextBoolean() ? 1 : -1) }, chance.Seconds(2, 4));

    /// <summary>The clock is right again.</summary>
    protected override async Task<string?> RepairAsync(FaultScene scene, string node, CancellationToken cancellationToken)
    {
        await scene.Node(node).SetClockAsync(TimeSpan.Zero, cancellationToken);
        return null;
    }
}
