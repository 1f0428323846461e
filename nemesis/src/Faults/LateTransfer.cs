using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Nodes;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>
/// Transfers leadership to a paused follower and resumes it after more commits, so that it campaigns with an outdated
/// log and without a pre-vote.
/// </summary>
internal sealed record LateTransfer : NodeFault
{
    private const ulong MissedEntries = 10;
    private const double Seconds = 8;

    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(1);

    internal override FaultDescription Description => new()
    {
        Name = "late-transfer",
        Group = FaultGroup.Process,
        Summary = "Transfers the leadership to a paused follower, and resumes it after the leader has given up and "
            + "committed more. It must not be elected without those entries.",
        Traits = FaultTraits.SwarmOnly | FaultTraits.DrawnLast | FaultTraits.RunsAlone | FaultTraits.Sporadic
            | FaultTraits.Disables | FaultTraits.TransfersLeadership,
        Proof = FaultProof.None,
    };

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
    /// Pauses the successor and requests a leadership transfer to it. Returns its last log index if the transfer began
    /// but did not finish; otherwise null.
    /// </summary>
    private static async Task<ulong?> TransferAsync(
        FaultScene scene, INode leader, INode successor, CancellationToken stop)
    {
        ImmutableArray<string> nodes = [.. scene.Cluster.Nodes.Select(node => node.Id)];
        ulong? end = null;
        scene.Clients.Hold(nodes);
        try
        {
            await scene.DrainAsync(nodes, stop);
            var members = await scene.Control.GetMembersAsync(leader, CallTimeout, stop);
            if (members.FirstOrDefault(member => member.Id == successor.Id && !member.IsLearner) is not { } voter)
                return null;
            end = await PauseCaughtUpAsync(scene, leader, successor, stop);
            if (end is not null)
                await scene.Control.TransferLeadershipAsync(leader, voter, CallTimeout, stop);
            return null;
        }
        catch (GrpcException failure)
        {
            var hasBegun = failure.Status == GrpcStatus.DeadlineExceeded
                || failure.Message.Contains("aborted", StringComparison.Ordinal);
            return hasBegun ? end : null;
        }
        finally
        {
            scene.Clients.Release(nodes);
        }
    }

    /// <summary>
    /// Pauses the successor while it has the leader's whole log, as a transfer requires. Returns that log index, or
    /// null on failure.
    /// </summary>
    private static async Task<ulong?> PauseCaughtUpAsync(
        FaultScene scene, INode leader, INode successor, CancellationToken stop)
    {
        const int Tries = 3;
        for (var attempt = 0; attempt < Tries; attempt++)
        {
            var logged = (await scene.Control.GetPositionAsync(leader, CallTimeout, stop)).Logged;
            if (!await scene.WaitForPositionAsync(successor, now => now.Applied >= logged, 2, stop))
                break;
            await successor.PauseAsync(stop);
            if ((await scene.Control.GetPositionAsync(leader, CallTimeout, stop)).Logged == logged)
                return logged;
            await successor.ResumeAsync(stop);
        }

        return null;
    }
}
