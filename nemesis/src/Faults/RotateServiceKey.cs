using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Nemesis.Keys;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>Rotates the key service's KEK. Previously wrapped data keys must still unwrap at the next start.</summary>
internal sealed record RotateServiceKey : KeyServiceFault<ServiceKeyRotated>
{
    internal override FaultDescription Description => new()
    {
        Name = "rotate-service-key",
        Group = FaultGroup.Keys,
        Summary = "With --kek-service, gives the service's key a new version.",
        Traits = FaultTraits.OnlyByName | FaultTraits.RunsAlone | FaultTraits.ExpectsService,
        After = RolloutAction.RotateRaft,
        Proof = FaultProof.None,
    };

    public override Episode PlanEpisode(Chance chance) =>
        Episode.Of(this with { Targets = [chance.AnyNode()] }, TimeSpan.Zero);

    public override async Task<string?> BeginAsync(FaultScene scene, CancellationToken cancellationToken)
    {
        try
        {
            await scene.Cluster.KeyService!.RotateKeyAsync().WaitAsync(cancellationToken);
            scene.Evidence.Observed(Name, scene.Node(Nodes[0]), new ServiceKeyRotated());
            return null;
        }
        catch (ClusterException error)
        {
            return error.Message;
        }
    }

    public override Task<string?> EndAsync(FaultScene scene, CancellationToken cancellationToken) =>
        Task.FromResult<string?>(null);
}
