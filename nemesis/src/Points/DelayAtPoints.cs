using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Points;
using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Nemesis.Points;

/// <summary>
/// Injects short sleeps before statements of an instrumented node, to widen race windows. See
/// <see cref="DelayRotation"/>.
/// </summary>
internal sealed record DelayAtPoints : PointFault, IHasPoints
{
    /// <summary>The maximum number of delayed statements. Larger numbers have not been measured.</summary>
    public const int MaxPoints = 600;

    private const string NoSleep = "no node reached any of its statements";

    private ImmutableDictionary<string, NodeDelays>? _running;

    internal override FaultDescription Description => new()
    {
        Name = "delay-at-points",
        Group = FaultGroup.Process,
        Summary = "Makes an instrumented node sleep for 20 ms before some statements, by default before its disk "
            + "calls, for at most 30 % of the time. Every result must stay correct.",
        Traits = FaultTraits.OnlyByName | FaultTraits.Harmless,
        Proof = FaultProof.None,
    };

    /// <summary>
    /// The statements to delay, in the syntax of <see cref="PointTable.FindNear"/>; empty for all disk calls.
    /// </summary>
    public ImmutableArray<string> At { get; init; } = [];

    /// <summary>
    /// Whether the fault counts as tested even if no delay was reached, as with statements that run only at startup.
    /// </summary>
    public bool Optional { get; init; }

    public Fault Narrow(ImmutableArray<string> points) => this with { At = points };

    public override ImmutableArray<Witness> Witnesses() =>
    [
        Witness.Of(WitnessMoment.Healed, trace =>
            trace.Events.Sum(entry => (entry.Data as SleptAtPoints)?.Sleeps.Length) is > 0 and var sleeps
                ? Observation.Seen($"sleeps: {sleeps}")
                : Optional ? Observation.Seen(NoSleep) with { Caveat = NoSleep } : Observation.Missing(NoSleep)),
    ];

    public override Episode PlanEpisode(Chance chance) =>
        Episode.Of(this with { Targets = NodeIds.All(chance.Nodes) }, chance.Seconds(3, 6));

    protected override Task<string?> HurtAsync(FaultScene scene, string node, CancellationToken cancellationToken)
    {
        var table = scene.Node(node).Points!.Table;
        var points = At.IsEmpty ? table.DiskCalls : [.. At.SelectMany(name => table.FindNear(name)).Distinct()];
        var delays = new NodeDelays(scene, Name, scene.Node(node), points);
        ImmutableInterlocked.Update(ref _running, all => (all ?? []).SetItem(node, delays));
        delays.Begin();
        return Task.FromResult<string?>(null);
    }

    protected override async Task<string?> RepairAsync(
        FaultScene scene, string node, CancellationToken cancellationToken)
    {
        if (_running?.GetValueOrDefault(node) is { } delays)
            await delays.EndAsync();
        return null;
    }
}
