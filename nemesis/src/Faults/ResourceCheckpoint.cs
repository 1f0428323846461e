using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Nodes;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>Pauses the clients and records the nodes' resource usage for the leak check.</summary>
internal sealed record ResourceCheckpoint : Fault
{
    /// <summary>Time for followers to apply the last writes, and for closed connections to be released.</summary>
    private static readonly TimeSpan SettleTime = TimeSpan.FromSeconds(0.3);

    internal override FaultDescription Description => new()
    {
        Name = "resource-checkpoint",
        Group = FaultGroup.Clients,
        Summary = "Holds back the clients, and records a node's descriptors, threads, goroutines and heap for the "
            + "leak check.",
        Traits = FaultTraits.OnlyByName,
        Proof = new("memory-leak"),
    };

    public override ImmutableArray<Witness> Witnesses() =>
    [
        Witness.Of(WitnessMoment.Injected, trace => trace.Events.Any(entry => entry.Data is ResourcesMeasured)
            ? Observation.Seen("resources were measured")
            : Observation.Missing("no node could be measured")),
    ];

    public override Episode PlanEpisode(Chance chance) =>
        Episode.Of(this with { Targets = [chance.AnyNode()] }, TimeSpan.Zero);

    public override async Task<string?> BeginAsync(FaultScene scene, CancellationToken cancellationToken)
    {
        scene.Clients.Hold(Nodes);
        await scene.DrainAsync(Nodes, cancellationToken);
        await Task.Delay(SettleTime, scene.Time, cancellationToken);
        await Task.WhenAll(Nodes.Select(scene.Node).Select(async node =>
        {
            if (node.Meter is { } meter && await meter.TakeCheckpointAsync(cancellationToken) is { } measured)
                scene.Evidence.Observed(Name, node, measured);
        }));
        return null;
    }

    public override Task<string?> EndAsync(FaultScene scene, CancellationToken cancellationToken)
    {
        scene.Clients.Release(Nodes);
        return Task.FromResult<string?>(null);
    }
}
