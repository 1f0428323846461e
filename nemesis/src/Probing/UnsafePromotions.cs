using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Promises;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Proto;

namespace Elastickv.Jepsen.Nemesis.Probing;

/// <summary>
/// Sends invalid promotions, removals and leadership transfers (see <see cref="MembershipProbes"/>). The target must be
/// a learner.
/// </summary>
internal static class UnsafePromotions
{
    private const string UnknownMemberId = "stranger";

    public static async Task SendAsync(Prober prober)
    {
        var ((scene, _, target, stop), timeout) = (prober, prober.Timeout);
        var members = await scene.Control.GetMembersAsync(await prober.FindLeaderAsync(), timeout, stop);
        var learner = members.FirstOrDefault(member => member.Id == target.Id && member.IsLearner)
            ?? throw new TimeoutException($"{target.Id} is not a learner");
        var voter = members.First(member => !member.IsLearner);

        await TransferAsync(MembershipProbes.LearnerLeads, learner);
        await TransferAsync(MembershipProbes.StrangerLeads, learner with { Id = UnknownMemberId });
        await prober.CallAsync(
            MembershipProbes.StrangerRemoved, node => scene.Control.RemoveMemberAsync(node, UnknownMemberId, timeout, stop));

        (Probe, RaftAdminPromoteLearnerRequest)[] promotions =
        [
            (MembershipProbes.VoterPromoted, new() { Id = voter.Id, MinAppliedIndex = 1 }),
            (MembershipProbes.NoMinimum, new() { Id = learner.Id }),
            (MembershipProbes.LearnerBehind, new() { Id = learner.Id, MinAppliedIndex = uint.MaxValue }),
            (MembershipProbes.StaleConfiguration, new() { Id = learner.Id, MinAppliedIndex = 1, PreviousIndex = 1 }),
        ];
        foreach (var (probe, request) in promotions)
        {
            var result = await prober.CallAsync(
                probe, leader => new RaftAdmin(leader.Admin).PromoteLearnerAsync(request, timeout, stop));
            if (result == ProbeResult.Accepted)
                break;
        }

        Task TransferAsync(Probe probe, Member successor) =>
            prober.CallAsync(probe, leader => scene.Control.TransferLeadershipAsync(leader, successor, timeout, stop));
    }
}
