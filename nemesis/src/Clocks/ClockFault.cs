using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Nodes;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Clocks;

/// <summary>
/// Base class for faults that skew one node's wall clock, but not the host's. Timestamps, expiry and lease reads must
/// not yield stale values.
/// </summary>
internal abstract record ClockFault : NodeFault
{
    /// <summary>
    /// The clock offsets to choose from, in seconds, both within and beyond the lease and clock ceiling tolerances.
    /// </summary>
    private static readonly double[] OffsetChoices = [0.2, 2, 5, 60, 3600];

    /// <summary>The clock offset in seconds; negative for the past.</summary>
    [JsonRequired]
    public double Seconds { get; init; }

    public sealed override Obstacle? ObstacleOn(MachineAbilities machine) =>
        machine.ClockObstacle is { } reason
            ? new Obstacle(reason, "run as root, with the nodes on this machine (x86-64 or arm64)")
            : null;

    public override ImmutableArray<Witness> Witnesses() => [MachineWitness.ClockMoved];

    public sealed override Episode PlanEpisode(Chance chance) =>
        Episode.Of(this with { Targets = [chance.AnyNode()], Seconds = chance.Random.Pick(OffsetChoices) * (chance.Random.NextBoolean() ? 1 : -1) }, chance.Seconds(2, 4));

    /// <summary>Resets the node's clock offset to zero.</summary>
    protected override async Task<string?> RepairAsync(FaultScene scene, string node, CancellationToken cancellationToken)
    {
        await scene.Node(node).SetClockAsync(TimeSpan.Zero, cancellationToken);
        return null;
    }
}
