using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Admin;
using Elastickv.Jepsen.Nemesis.Nodes;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>
/// The request to take over waits in the socket of a paused successor. When it wakes up, it campaigns without a
/// pre-vote and with an outdated log.
/// </summary>
internal sealed record LateTransfer : NodeFault
{
    private const ulong MissedEntries = 10;
    private const double Seconds = 8;

    public override string Name => "late-transfer";

    public override string Summary =>
        "Transfers the leadership to a paused follower, and resumes it after the leader has given up and committed "
        + "more. It must not be elected without those entries.";

    public override FaultTraits Traits => FaultTraits.SwarmOnly | FaultTraits.DrawnLast | FaultTraits.RunsAlone
        | FaultTraits.Sporadic | FaultTraits.Disables | FaultTraits.TransfersLeadership;

    public override ImmutableArray<Witness> Witnesses() =>
        [EffectWitness.Of(Effect.TransferInterrupted, "the leader did not give up a transfer and commit more")];

    public override bool IsUsualWith(PlanSettings settings) => settings is { Nodes: > 2, GroupCount: 1 };

    public override Episode PlanEpisode(Chance chance) =>
        Episode.Of(this with { Targets = [chance.Follower()] }, TimeSpan.Zero, RestartTime);

    protected override async Task<string?> HurtAsync(FaultScene scene, string node, CancellationToken cancellationToken)
    {
        if (await scene.Control.FindLeaderAsync(RestartTime, cancellationToken) is { } leader && leader.Id != node
            && await TransferAsync(scene, leader, scene.Node(node), cancellationToken) is { } logged
            && await scene.WaitForPositionAsync(
                leader, now => now.Committed >= logged + MissedEntries, Seconds, cancellationToken))
        {
            EffectWitness.Record(scene, this, node, Effect.TransferInterrupted);
        }

        return null;
    }

    protected override async Task<string?> RepairAsync(
        FaultScene scene, string node, CancellationToken cancellationToken)
    {
        await scene.Node(node).ResumeAsync(cancellationToken);
        return null;
    }

    /// <summary>
    /// Returns the end of the successor's log, or null if it lacked entries: a leader would then not ask it to take
    /// over. So clients wait meanwhile.
    /// </summary>
    private static async Task<ulong?> TransferAsync(
        FaultScene scene, INode leader, INode successor, CancellationToken stop)
    {
        var timeout = TimeSpan.FromSeconds(1);
        ImmutableArray<string> nodes = [.. scene.Cluster.Nodes.Select(node => node.Id)];
        ulong? end = null;
        scene.Clients.Hold(nodes);
        try
        {
            await scene.DrainAsync(nodes, stop);
            return await Refusal.OfAsync(SendAsync, stop) is null ? null : end;
        }
        finally
        {
            scene.Clients.Release(nodes);
        }

        async Task SendAsync(CancellationToken token)
        {
            var members = await scene.Control.GetMembersAsync(leader, timeout, token);
            var logged = (await scene.Control.GetPositionAsync(leader, timeout, token)).Logged;
            if (members.FirstOrDefault(member => member.Id == successor.Id && !member.IsLearner) is not { } voter
                || !await scene.WaitForPositionAsync(successor, now => now.Applied >= logged, 2, token))
            {
                return;
            }

            await successor.PauseAsync(token);
            if ((await scene.Control.GetPositionAsync(leader, timeout, token)).Logged != logged)
                return;
            end = logged;
            await scene.Control.TransferLeadershipAsync(leader, voter, timeout, token);
        }
    }
}
