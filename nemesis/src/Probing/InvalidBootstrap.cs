using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Promises;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Clusters.Keys;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;

namespace Elastickv.Jepsen.Nemesis.Probing;

/// <summary>
/// Sends invalid admin calls before the bootstrap, when an "already bootstrapped" error cannot mask missing validation.
/// </summary>
internal sealed record InvalidBootstrap : ProbeFault
{
    internal override FaultDescription Description => new()
    {
        Name = "invalid-bootstrap",
        Group = FaultGroup.Admin,
        Summary = "Before the bootstrap, sends each mutating call with one invalid field, and a bootstrap while two "
            + "members share a 16-bit node id. The leader must refuse each for its own reason.",
        Traits = FaultTraits.OnlyByName | FaultTraits.MayTakeStep | FaultTraits.NeedsEncryption,
        Proof = new("colliding-members-unchecked"),
    };

    public override Episode PlanEpisode(Chance chance) =>
        base.PlanEpisode(chance) with { Behind = RolloutAction.ConfirmCapability };

    protected override async Task ProbeAsync(Prober prober)
    {
        await new MalformedCalls(prober).SendAsync();
        if (await prober.Target.ReadSidecarAsync(prober.Stop) is null)
            await CollideAsync(prober);
    }

    /// <summary>
    /// Adds a learner with a colliding 16-bit id and checks that the bootstrap is refused. The learner never starts, so
    /// it uses no nonce.
    /// </summary>
    private static async Task CollideAsync(Prober prober)
    {
        var (scene, _, target, stop) = prober;
        var leader = await prober.FindLeaderAsync();
        var address = leader.Peers.First(peer => peer.Id == leader.Id).Dynamo;
        var twin = new Member(CollidingIds.Find(target.Id), address, IsLearner: true);
        try
        {
            var added =
                await prober.SendAsync(node => scene.Control.AddMemberAsync(node, twin, prober.Timeout, stop), leader);
            if (prober.IsRuledOut(Probes.CollidingMembers, twin, added))
                return;
            if (added.Result != ProbeResult.Accepted)
            {
                // Only the collision as the reason is evidence.
                prober.Record(leader, Probes.CollidingMembers, added with { Result = ProbeResult.Refused });
                return;
            }

            // A change of members may compact the log, and no follower is to get its keys by snapshot here.
            await prober.CatchUpAsync();
            await prober.CallAsync(
                Probes.CollidingMembers, node => prober.SendStepAsync(RolloutAction.Bootstrap, node));
            await prober.CatchUpAsync();
        }
        finally
        {
            await prober.RepeatAsync(
                async () => await prober.SendAsync(RemoveAsync, await prober.FindLeaderAsync()),
                answer => answer.Result == ProbeResult.Accepted);
        }

        await prober.CatchUpAsync();

        async Task RemoveAsync(INode node)
        {
            if ((await scene.Control.GetMembersAsync(node, prober.Timeout, stop)).Any(member => member.Id == twin.Id))
                await scene.Control.RemoveMemberAsync(node, twin.Id, prober.Timeout, stop);
        }
    }
}
