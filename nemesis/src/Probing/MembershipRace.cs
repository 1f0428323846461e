using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Promises;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;

namespace Elastickv.Jepsen.Nemesis.Probing;

/// <summary>
/// Concurrently adds and removes dummy learners through all nodes. Must precede the key bootstrap, after which learners
/// that are not running are refused.
/// </summary>
internal sealed record MembershipRace : ProbeFault
{
    /// <summary>The dummy learners, addressed to the loopback discard port.</summary>
    private static readonly Member[] Learners =
        [.. OperatorProbes.Learners.Select((id, at) => new Member(id, $"127.0.0.{at + 1}:9", IsLearner: true))];

    internal override FaultDescription Description => new()
    {
        Name = "membership-race",
        Group = FaultGroup.Admin,
        Summary = "Before the bootstrap, asks all nodes at once to add three learners to each Raft group, and then to "
            + "remove them. Followers must refuse, each of a leader's replies must name its own log entry, and all "
            + "must list the same members.",
        Traits = FaultTraits.OnlyByName | FaultTraits.NeedsEncryption,
        Proof = new("stale-member-index"),
    };

    public override Episode PlanEpisode(Chance chance) =>
        base.PlanEpisode(chance) with { Behind = RolloutAction.ConfirmCapability };

    /// <summary>
    /// Races membership changes in every Raft group. Clients are paused because a change may compact the log, which
    /// is the evidence for the replies.
    /// </summary>
    protected override Task ProbeAsync(Prober prober) => prober.WithoutClientsAsync(() =>
        Task.WhenAll(Enumerable.Range(1, prober.Scene.Cluster.Groups).Select(prober.ForGroup).Select(RaceAsync)));

    private static async Task RaceAsync(Prober prober)
    {
        var leader = await prober.FindLeaderAsync();
        if (await leader.ReadSidecarAsync(prober.Stop) is not null)
            throw new TimeoutException("the cluster is already bootstrapped");

        var founders = Describe(await ListAsync(prober, leader));
        try
        {
            var trial = await prober.SendAsync(node => SendAsync(prober, node, Learners[0], isRemoval: false), leader);
            if (prober.IsRuledOut(OperatorProbes.MemberChange, Learners[0], trial))
                return;
            await RemoveRestAsync(prober);
            var changes = await ChangeAsync(prober, leader, isRemoval: false);
            await RecordMembersAsync(prober, RacedCalls.ExpectMembers(founders, changes));
            changes.AddRange(await ChangeAsync(prober, leader, isRemoval: true));
            await RecordMembersAsync(prober, RacedCalls.ExpectMembers(founders, changes));
        }
        finally
        {
            // A learner that stayed would block the rollout.
            await prober.RepeatAsync(() => RemoveRestAsync(prober), isDone => isDone);
        }
    }

    private static async Task<List<MemberChangeAcknowledged>> ChangeAsync(Prober prober, INode leader, bool isRemoval)
    {
        var race = new CallRace(prober, leader);
        foreach (var node in prober.Scene.Cluster.Nodes)
        {
            foreach (var learner in Learners)
                race.AddChange(node, OperatorProbes.MemberChange, () => SendAsync(prober, node, learner, isRemoval));
        }

        var replies = await race.RunAsync();
        return replies.Exists(reply => reply is ProbeAnswered { Result: ProbeResult.Inconclusive })
            ? throw new TimeoutException("a membership call got no reply")
            : [.. replies.OfType<MemberChangeAcknowledged>()];
    }

    private static async Task RecordMembersAsync(Prober prober, string expected)
    {
        foreach (var node in prober.Scene.Cluster.Nodes)
        {
            var listed = await prober.RepeatAsync(
                async () => RacedCalls.FormatMembers(Describe(await ListAsync(prober, node))),
                members => members == expected);
            prober.Record(node, OperatorProbes.Members, new(ProbeResult.Accepted, listed) { Expected = expected });
        }
    }

    private static async Task<EventData> SendAsync(Prober prober, INode node, Member learner, bool isRemoval)
    {
        var admin = new RaftAdmin(node.GroupAdmins[prober.Group - 1]);
        var reply = isRemoval
            ? await admin.RemoveServerAsync(learner.Id, prober.Timeout, prober.Stop)
            : await admin.AddLearnerAsync(learner.Id, learner.Address, prober.Timeout, prober.Stop);
        return new MemberChangeAcknowledged(learner.Id, isRemoval, reply.Index) { Group = prober.Group };
    }

    private static async Task<bool> RemoveRestAsync(Prober prober)
    {
        var leader = await prober.FindLeaderAsync();
        var members = await ListAsync(prober, leader);
        var rest = Learners.Where(learner => members.Any(member => member.Id == learner.Id)).ToList();
        foreach (var learner in rest)
            await prober.SendAsync(node => SendAsync(prober, node, learner, isRemoval: true), leader);
        return rest.Count == 0;
    }

    private static async Task<Member[]> ListAsync(Prober prober, INode node) =>
        [.. await prober.Scene.Control.GetMembersAsync(node, prober.Timeout, prober.Stop)];

    private static string[] Describe(Member[] members) =>
        [.. members.Select(one => one.IsLearner ? RacedCalls.NameLearner(one.Id) : one.Id)];
}
