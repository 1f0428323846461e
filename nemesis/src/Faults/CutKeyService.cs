using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters.KeyServices;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Nemesis.Keys;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>Takes the key service down. Nodes that hold their data keys must keep serving.</summary>
internal sealed record CutKeyService : KeyServiceFault<KeyServiceCounted>
{
    /// <summary>The default outage length, above the 10 s after which continuous timeouts are a violation.</summary>
    public const double UsualSeconds = 13;

    private const int CountedSeconds = 5;

    internal override FaultDescription Description => new()
    {
        Name = "cut-key-service",
        Group = FaultGroup.Keys,
        Summary = "With --kek-service, counts the calls to the service, then takes it down. Nodes must keep serving.",
        Traits = FaultTraits.OnlyByName | FaultTraits.RunsAlone | FaultTraits.ExpectsService,
        After = RolloutAction.RotateRaft,
        Proof = FaultProof.None,
    };

    public override Episode PlanEpisode(Chance chance) => Episode.Of(
        this with { Targets = [chance.AnyNode()] },
        TimeSpan.FromSeconds(UsualSeconds),
        TimeSpan.FromSeconds(CountedSeconds));

    public override async Task<string?> BeginAsync(FaultScene scene, CancellationToken cancellationToken)
    {
        var service = scene.Cluster.KeyService!;
        var (before, start) = (service.Affected, scene.Time.GetTimestamp());
        await Task.Delay(TimeSpan.FromSeconds(CountedSeconds), scene.Time, cancellationToken);
        var seconds = (int)Math.Round(scene.Time.GetElapsedTime(start).TotalSeconds);
        scene.Evidence.Observed(Name, scene.Node(Nodes[0]), new KeyServiceCounted(service.Affected - before, seconds));
        service.State = KeyServiceState.Down;
        return null;
    }

    public override Task<string?> EndAsync(FaultScene scene, CancellationToken cancellationToken)
    {
        scene.Cluster.KeyService!.State = KeyServiceState.Up;
        return Task.FromResult<string?>(null);
    }
}
