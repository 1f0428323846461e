using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Nemesis.Admin;
using Elastickv.Jepsen.Nemesis.Keys;
using Elastickv.Jepsen.Nemesis.Nodes;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>
/// Requests the key bootstrap while one member runs without a KEK. The leader must reject it, since that member could
/// not apply it (H-06, D-40, D-42, D-186).
/// </summary>
internal sealed record IncapableMember : FlaglessFault
{
    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(6);

    internal override FaultDescription Description => new()
    {
        Name = "incapable-member",
        Group = FaultGroup.Keys,
        Summary = "Requests a bootstrap while one member runs without a KEK. The leader must reject it.",
        Traits = FaultTraits.CallsAdmin | FaultTraits.Restarts | FaultTraits.MayTakeStep | FaultTraits.NeedsEncryption,
    };

    protected override ImmutableArray<string> Without => EncryptionFlags.OfCapability;

    public override ImmutableArray<Witness> Witnesses() => [.. base.Witnesses(), AdminWitness.LeaderReplied];

    public override Episode PlanEpisode(Chance chance) => Episode.Of(this with { Targets = [chance.AnyNode()] }, TimeSpan.Zero, RestartTime) with { Behind = RolloutAction.ConfirmCapability };

    protected override async Task<string?> TryAsync(FaultScene scene, string node, CancellationToken cancellationToken)
    {
        if (await scene.Control.FindLeaderAsync(Timeout(scene), cancellationToken) is not { } leader)
            return "there is no leader";
        try
        {
            var bootstrap = await scene.Rollout.PrepareAsync(RolloutAction.Bootstrap, leader, Timeout(scene), cancellationToken);
            var refusal = await Refusal.OfAsync(stop => bootstrap.Send(leader, Timeout(scene), stop), cancellationToken);
            scene.Evidence.Forbidden(leader, $"a bootstrap while {node} has no KEK", refusal);
            return null;
        }
        catch (GrpcException exception)
        {
            return $"cannot prepare the call: {leader.Id} returned {exception.Status}: {exception.Message}";
        }
    }

    private static TimeSpan Timeout(FaultScene scene) => scene.Profile.ScaleTimeout(CallTimeout);
}
