using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Nemesis.Points;

/// <summary>
/// Records the disk calls that an instrumented node makes while the fault is active, as input for the crash sweep.
/// </summary>
internal sealed record RecordDiskCalls : PointFault
{
    internal override FaultDescription Description => new()
    {
        Name = "record-disk-calls",
        Group = FaultGroup.Process,
        Summary = "Records the disk calls that an instrumented node executes meanwhile. It does the node no harm.",
        Traits = FaultTraits.OnlyByName | FaultTraits.Harmless,
        Proof = FaultProof.None,
    };

    /// <summary>The label under which the disk calls are recorded; defaults to the fault's name.</summary>
    public string? Label { get; init; }

    public override ImmutableArray<Witness> Witnesses() =>
    [
        Witness.Of(WitnessMoment.Healed, trace => trace.Events.Any(entry => entry.Data is DiskCallsExecuted)
            ? Observation.Seen("its disk calls were recorded")
            : Observation.Missing("its disk calls were not recorded")),
    ];

    public override Episode PlanEpisode(Chance chance) =>
        Episode.Of(this with { Targets = [chance.AnyNode()] }, chance.Seconds(1, 3));

    protected override async Task<string?> HurtAsync(FaultScene scene, string node, CancellationToken cancellationToken)
    {
        await scene.Node(node).Points!.TakeDiskCallsAsync(cancellationToken);
        return null;
    }

    protected override async Task<string?> RepairAsync(
        FaultScene scene, string node, CancellationToken cancellationToken)
    {
        var calls = await scene.Node(node).Points!.TakeDiskCallsAsync(cancellationToken);
        scene.Evidence.Observed(
            Name, scene.Node(node), new DiskCallsExecuted(Label ?? Name, [.. calls.Select(call => call.Site.Name)]));
        return null;
    }
}
