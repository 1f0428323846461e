using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Promises;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Nodes;

namespace Elastickv.Jepsen.Nemesis.Probing;

/// <summary>
/// Restarts a voter from a snapshot that lists a learner, and checks that the voter still knows the learner. The check
/// precedes the learner's promotion, which could hide the loss.
/// </summary>
internal sealed record RestartWithLearner : ProbeFault
{
    private const double SnapshotSeconds = 30;

    internal override FaultDescription Description => new()
    {
        Name = "restart-with-learner",
        Group = FaultGroup.Admin,
        Summary = "Makes a node a learner, and restarts a voter whose snapshot covers that. It must list the same "
            + "members.",
        Traits = FaultTraits.Wipes | FaultTraits.OnlyByName | FaultTraits.NeedsEncryption,
        Proof = new("learners-forgotten"),
    };

    public override Obstacle? ObstacleWith(PlanSettings settings) => settings.Nodes < 3
        ? new Obstacle("it needs a quorum without the learner", "use --nodes 3")
        : base.ObstacleWith(settings);

    protected override async Task ProbeAsync(Prober prober)
    {
        var (scene, _, learner, stop) = prober;
        await prober.MakeLearnerAsync();
        var voter = scene.Cluster.Nodes.First(node => node != learner);
        await WaitForSnapshotAsync(prober, voter);

        // A node keeps some entries before its newest snapshot, and could find the change there.
        await WaitForSnapshotAsync(prober, voter);
        var before = await ListMembersAsync(prober, voter);
        if (!before.Contains($"{learner.Id} (learner)", StringComparison.Ordinal))
            throw new TimeoutException($"{voter.Id} did not list {learner.Id} as a learner");
        await prober.WithoutClientsAsync(async () =>
        {
            await scene.Keeper.TakeDownAsync(voter, grace: null, stop);
            if (!await scene.Keeper.BringBackAsync(voter, prober.Timeout, stop))
                throw new TimeoutException($"{voter.Id} did not start");
            await prober.CatchUpAsync([voter]);
        });
        var after = await ListMembersAsync(prober, voter);
        prober.Record(voter, MembershipProbes.AfterRestart, new(ProbeResult.Accepted, after) { Expected = before });
    }

    private static async Task WaitForSnapshotAsync(Prober prober, INode node)
    {
        var (scene, _, _, stop) = prober;
        var applied = (await scene.Control.GetPositionAsync(node, prober.Timeout, stop)).Applied;
        if (!await scene.WaitForPositionAsync(node, now => now.Snapshot > applied, SnapshotSeconds, stop))
            throw new TimeoutException($"{node.Id} took no snapshot");
    }

    private static async Task<string> ListMembersAsync(Prober prober, INode node)
    {
        var members = await prober.Scene.Control.GetMembersAsync(node, prober.Timeout, prober.Stop);
        var names = members.Select(member => member.IsLearner ? $"{member.Id} (learner)" : member.Id);
        return string.Join(", ", names.Order(StringComparer.Ordinal));
    }
}
