using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Nemesis.Admin;
using Elastickv.Jepsen.Nemesis.Witnesses;
using Elastickv.Proto;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>
/// Sends the leader a fixed set of invalid admin calls, which it must reject because they could halt all nodes if
/// committed (H-04, H-05, D-07, D-27, D-125, D-140 to D-147).
/// </summary>
internal sealed record AdminForged : Fault
{
    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(3);

    internal override FaultDescription Description => new()
    {
        Name = "admin-forged",
        Group = FaultGroup.Admin,
        Summary = "Sends the leader admin calls with reused key ids, keys wrapped under another KEK and wrong epochs. "
            + "It must reject each one.",
        Traits = FaultTraits.Sporadic | FaultTraits.NeedsKekFile,
        After = RolloutAction.Bootstrap,
    };

    public override ImmutableArray<Witness> Witnesses() => [AdminWitness.LeaderReplied];

    public override Episode PlanEpisode(Chance chance) => Episode.Of(this with { Targets = [FaultTarget.Leader] }, TimeSpan.Zero);

    public override async Task<string?> BeginAsync(FaultScene scene, CancellationToken cancellationToken)
    {
        var leader = scene.Node(Nodes[0]);
        try
        {
            var state = await scene.Control.GetSidecarStateAsync(leader, Timeout(scene), cancellationToken);
            if (state.ActiveStorageId == 0)
                return "the cluster has no keys yet, so these calls were not sent";
            var capability = await scene.Control.GetCapabilityAsync(leader, Timeout(scene), cancellationToken);
            var epoch = state.WriterRegistryForCaller.TryGetValue(state.ActiveStorageId, out var registered) ? registered : capability.LocalEpoch;
            var calls = new ForgedCalls(
                scene.Control,
                leader,
                scene.Cluster.Kek.ToArray(),
                state,
                new WriterRegistryEntry { FullNodeId = capability.FullNodeId, LocalEpoch = epoch },
                Timeout(scene));
            foreach (var (what, send) in calls.All)
                scene.Evidence.Forbidden(leader, what, await Refusal.OfAsync(send, cancellationToken));
            return null;
        }
        catch (GrpcException exception)
        {
            return $"cannot prepare the calls: {leader.Id} returned {exception.Status}: {exception.Message}";
        }
    }

    public override Task<string?> EndAsync(FaultScene scene, CancellationToken cancellationToken) => Task.FromResult<string?>(null);

    private static TimeSpan Timeout(FaultScene scene) => scene.Profile.ScaleTimeout(CallTimeout);
}
