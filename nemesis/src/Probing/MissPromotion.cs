using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Promises;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Faults;
using Elastickv.Jepsen.Nemesis.Nodes;
using Elastickv.Proto;

namespace Elastickv.Jepsen.Nemesis.Probing;

/// <summary>
/// Promotes a partitioned learner and then isolates the leader, so that an election needs the vote of a node unaware of
/// its promotion. Must precede the bootstrap, after which unreachable learners are not promoted (spec §8.2).
/// </summary>
internal sealed record MissPromotion : ProbeFault
{
    /// <summary>The number of timeouts to wait for an election. Reconnect backoff may use up the first.</summary>
    private const int Attempts = 2;

    internal override FaultDescription Description => new()
    {
        Name = "miss-promotion",
        Group = FaultGroup.Admin,
        Summary = "Before the bootstrap, promotes a partitioned learner, then cuts off the leader. The majority that "
            + "needs the new voter must elect a leader.",
        Traits = FaultTraits.Wipes | FaultTraits.OnlyByName | FaultTraits.NeedsEncryption,
        Proof = new("learner-never-votes"),
    };

    public override Obstacle? ObstacleWith(PlanSettings settings) => settings.Nodes < 3
        ? new Obstacle("it needs a majority without the leader", "use --nodes 3")
        : base.ObstacleWith(settings);

    protected override async Task ProbeAsync(Prober prober)
    {
        await prober.MakeLearnerAsync();
        await prober.WithoutClientsAsync(() => PartitionAsync(prober));
    }

    private static async Task PartitionAsync(Prober prober)
    {
        var (scene, _, learner, stop) = prober;
        await scene.DrainAsync([.. scene.Cluster.Nodes.Select(node => node.Id)], stop);
        var leader = await prober.FindLeaderAsync();
        var others = scene.Cluster.Nodes.Where(node => node != learner).ToList();
        var voters = others.Where(node => node != leader).Take(scene.Cluster.Nodes.Count / 2).ToList();
        var isolation = new PartitionHalves { Nodes = [learner.Id] };
        var minority = new PartitionHalves { Nodes = [.. others.Except(voters).Select(node => node.Id)] };
        try
        {
            try
            {
                await isolation.BeginAsync(scene, stop);
                if (!await PromoteAsync(prober, leader))
                {
                    prober.RecordUnsupported(
                        MembershipProbes.PromotionMissed,
                        "the build rules out a missed promotion: it promotes only a learner that answers");
                    return;
                }

                await prober.CatchUpAsync(voters);
                await minority.BeginAsync(scene, stop);
                await RequireElectionAsync(prober, voters);
            }
            finally
            {
                await isolation.EndAsync(scene, CancellationToken.None);
            }

            prober.Record(learner, MembershipProbes.PromotionMissed, await WaitForElectionAsync(prober, voters));
        }
        finally
        {
            await minority.EndAsync(scene, CancellationToken.None);
        }
    }

    /// <summary>
    /// Returns false if a leader that works does not promote the learner that is cut off. Any other failure is thrown.
    /// </summary>
    private static async Task<bool> PromoteAsync(Prober prober, INode leader)
    {
        var (scene, _, learner, stop) = prober;
        try
        {
            await new RaftAdmin(leader.Admin).PromoteLearnerAsync(
                new RaftAdminPromoteLearnerRequest { Id = learner.Id, MinAppliedIndex = 1 }, prober.Timeout, stop);
            return true;
        }
        catch (GrpcException)
        {
            // A promotion that is merely slow would be committed before this write.
            if (!await scene.Control.TryWriteAsync(leader, 1, prober.Timeout, stop)
                || !await HasLeaderAsync(prober, [leader]) || !await ListsLearnerAsync(prober, leader))
            {
                throw;
            }

            return false;
        }
    }

    private static async Task<bool> ListsLearnerAsync(Prober prober, INode node) =>
        (await prober.Scene.Control.GetMembersAsync(node, prober.Timeout, prober.Stop))
            .Any(member => member.Id == prober.Target.Id && member.IsLearner);

    private static async Task RequireElectionAsync(Prober prober, List<INode> voters)
    {
        if (!await ListsLearnerAsync(prober, prober.Target))
            throw new TimeoutException($"{prober.Target.Id} did not miss its promotion");
        if (await HasLeaderAsync(prober, voters))
            throw new TimeoutException("the leader changed before it was cut off");
    }

    private static async Task<ProbeAnswered> WaitForElectionAsync(Prober prober, List<INode> voters)
    {
        for (var attempt = 0; attempt < Attempts; attempt++)
        {
            if (await prober.RepeatAsync(() => HasLeaderAsync(prober, [.. voters, prober.Target]), has => has))
                return new(ProbeResult.Accepted, "a leader was elected");
        }

        return new(ProbeResult.Refused, $"no leader was elected in {Attempts * prober.Timeout.TotalSeconds:0} s");
    }

    /// <summary>
    /// Checks whether any of the nodes is leader. Throws if one does not respond, which leaves the probe inconclusive.
    /// </summary>
    private static async Task<bool> HasLeaderAsync(Prober prober, List<INode> nodes) => Array.Exists(
        await Task.WhenAll(
            nodes.Select(node => prober.Scene.Control.GetPositionAsync(node, prober.Timeout, prober.Stop))),
        position => position.Leads);
}
