using System.Collections.Immutable;
using System.Globalization;
using System.Text.Json.Serialization;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Points;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Nodes;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>
/// Restarts a node with a crash point between two disk operations (write, fsync, rename), which an external kill rarely
/// hits. It must then recover (D-47, D-80, D-84, D-85).
/// </summary>
internal sealed record KillAtStep : NodeFault
{
    private const int MaxStep = 10_000;

    /// <summary>The highest crash point chosen at random. It covers startup and the first few writes.</summary>
    private const int MaxRandomStep = 60;

    internal override FaultDescription Description => new()
    {
        Name = "kill-at-step",
        Group = FaultGroup.Process,
        Summary = "Restarts a node with a crash point, so that it kills itself between two file writes, fsyncs or "
            + "renames. It must recover on the next start.",
        Traits = FaultTraits.Restarts | FaultTraits.Sporadic,
    };

    public override Obstacle? ObstacleIn(NodeAbilities node) => node.KillsItself || node.Points is not null
        ? null
        : new Obstacle(
            "the node's --help lists no crash-point flag", $"use a build that has one, or {PointProtocol.Remedy}");

    /// <summary>The disk operation at which the node kills itself, counted from process start.</summary>
    [JsonRequired]
    public int Step
    {
        get;
        init => field = value is >= 1 and <= MaxStep ? value : throw new PlanException($"step must be from 1 to {MaxStep}.");
    }

    public override ImmutableArray<Witness> Witnesses() => [ProcessWitness.Ended, ProcessWitness.ExitedAtCrashPoint];

    public override Episode PlanEpisode(Chance chance) =>
        Episode.Of(this with { Targets = [chance.AnyNode()], Step = 1 + chance.Random.Next(MaxRandomStep) }, chance.Seconds(1, 3), RestartTime);

    protected override async Task<string?> HurtAsync(FaultScene scene, string node, CancellationToken cancellationToken)
    {
        var victim = scene.Node(node);
        if (!scene.Cluster.Abilities.KillsItself && victim.Points is { } points)
        {
            // Each disk call is a step.
            var kill = new PointKill(points.Table.DiskCalls, Math.Min(Step, PointProtocol.MaxHit));
            await scene.Keeper.TakeDownAsync(victim, grace: null, cancellationToken);
            await points.RequestAsync(kill, cancellationToken);
            await base.RepairAsync(scene, node, cancellationToken);
            return string.Create(CultureInfo.InvariantCulture, $"at disk call {kill.Hit}");
        }

        if (!scene.Cluster.Abilities.KillsItself)
        {
            scene.Keeper.NothingToTamper(victim, Name, "it does not support crash points");
            return null;
        }

        await scene.Keeper.TakeDownAsync(victim, grace: null, cancellationToken);
        await victim.ChangeStartAsync(new StartChange { KillAtStep = Step }, cancellationToken);
        await scene.Keeper.StartExcusedAsync(victim, StartReason.KillSwitch, cancellationToken);
        return string.Create(CultureInfo.InvariantCulture, $"at crash point {Step}");
    }

    /// <summary>Disarms the crash point, killing the node if that requires a restart, and starts it normally.</summary>
    protected override async Task<string?> RepairAsync(FaultScene scene, string node, CancellationToken cancellationToken)
    {
        var victim = scene.Node(node);
        if (!scene.Cluster.Abilities.KillsItself)
        {
            if (victim.Points is not { } points)
                return null;
            await points.DisarmKillAsync(cancellationToken);
            return await base.RepairAsync(scene, node, cancellationToken);
        }

        var fate = victim.State == NodeState.Stopped ? null : $"{node} did not reach the crash point";
        await scene.Keeper.TakeDownAsync(victim, grace: null, cancellationToken);
        await victim.ChangeStartAsync(new StartChange(), cancellationToken);
        return await base.RepairAsync(scene, node, cancellationToken) ?? fate;
    }
}
