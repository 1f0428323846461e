using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Links;
using Elastickv.Jepsen.Nemesis.Nodes;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>
/// Cuts a link during a leadership transfer. Either the successor misses the request and the leader must resume, or the
/// leader misses the successor's election and must not rely on its lease.
/// </summary>
internal sealed record InterruptTransfer : LinkFault
{
    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(1);

    internal override FaultDescription Description => new()
    {
        Name = "interrupt-transfer",
        Group = FaultGroup.Network,
        Summary = "Cuts off the successor, or what the leader receives, during a leadership transfer. Writes must "
            + "resume, and no read may be stale.",
        Traits = FaultTraits.SwarmOnly | FaultTraits.RunsAlone | FaultTraits.Sporadic | FaultTraits.Disables
            | FaultTraits.TransfersLeadership,
        Proof = new("lease-outlives-transfer"),
    };

    /// <summary>Whether the successor is cut off, and not the leader.</summary>
    public bool CutsSuccessor { get; init; }

    public override ImmutableArray<Witness> Witnesses() =>
        [EffectWitness.Of(Effect.TransferInterrupted, "no transfer was seen to be interrupted"), LinkWitness.Cut];

    public override bool IsUsualWith(PlanSettings settings) => settings.Nodes > 2;

    public override Episode PlanEpisode(Chance chance) => Episode.Of(
        this with { Targets = [FaultTarget.Leader], CutsSuccessor = chance.Random.NextBoolean() }, TimeSpan.Zero);

    public override async Task<string?> BeginAsync(FaultScene scene, CancellationToken cancellationToken)
    {
        var leader = scene.Node(Nodes[0]);
        try
        {
            var members = await scene.Control.GetMembersAsync(leader, CallTimeout, cancellationToken);
            var successor = members.FirstOrDefault(member =>
                !member.IsLearner && scene.Border(Nodes).Any(link => link.Outside == member.Id));
            if (successor is null)
                return "there is no other voter";
            var isSeen = CutsSuccessor
                ? await CutSuccessorAsync(scene, leader, successor, cancellationToken)
                : await CutLeaderAsync(scene, leader, successor, cancellationToken);
            EffectWitness.Record(scene, this, leader.Id, Effect.TransferInterrupted, isSeen ? 1 : 0);
            return $"to {successor.Id}";
        }
        catch (GrpcException failure)
        {
            return $"{leader.Id} returned {failure.Status}: {failure.Message}";
        }
    }

    private static async Task<bool> TryTransferAsync(
        FaultScene scene, INode leader, Member successor, CancellationToken stop)
    {
        try
        {
            await scene.Control.TransferLeadershipAsync(leader, successor, CallTimeout, stop);
            return true;
        }
        catch (GrpcException)
        {
            return false;
        }
    }

    private async Task<bool> CutSuccessorAsync(FaultScene scene, INode leader, Member successor, CancellationToken stop)
    {
        await scene.NetworkOf(this).CutAsync(leader.Id, successor.Id, stop);
        var isDone = await TryTransferAsync(scene, leader, successor, stop);

        // A late request to take over would complete the transfer after all.
        await scene.Cluster.Network.ResetAsync(leader.Id, successor.Id, stop);
        return !isDone && await scene.ReadPositionAsync(leader, stop) is { Leads: true };
    }

    /// <summary>
    /// Cuts the leader's inbound links once the successor has its whole log. Retries if the leader appended an entry in
    /// between.
    /// </summary>
    private async Task CutWhenCaughtUpAsync(FaultScene scene, INode leader, INode successor, CancellationToken stop)
    {
        const int Tries = 3;
        var network = scene.NetworkOf(this);
        for (var attempt = 1; ; attempt++)
        {
            var logged = (await scene.ReadPositionAsync(leader, stop))?.Logged;
            await scene.WaitForPositionAsync(successor, now => now.Applied >= logged, 2, stop);
            await Task.WhenAll(scene.Border(Nodes).Select(link => network.CutAsync(link.Outside, link.Inside, stop)));
            if (attempt == Tries || (await scene.ReadPositionAsync(leader, stop))?.Logged == logged)
                return;
            await Task.WhenAll(scene.Border(Nodes).Select(link => network.HealAsync(link.Outside, link.Inside, stop)));
        }
    }

    /// <summary>
    /// Transfers leadership while the leader receives nothing, and returns whether two leaders were seen. Clients are
    /// paused so that the successor stays caught up.
    /// </summary>
    private async Task<bool> CutLeaderAsync(FaultScene scene, INode leader, Member successor, CancellationToken stop)
    {
        ImmutableArray<string> nodes = [.. scene.Cluster.Nodes.Select(node => node.Id)];
        Task<bool> transfer;
        bool hasWon;
        scene.Clients.Hold(nodes);
        try
        {
            await scene.DrainAsync(nodes, stop);
            await CutWhenCaughtUpAsync(scene, leader, scene.Node(successor.Id), stop);
            transfer = TryTransferAsync(scene, leader, successor, stop);
            hasWon = await scene.WaitForPositionAsync(scene.Node(successor.Id), now => now.Leads, 1, stop);
        }
        finally
        {
            scene.Clients.Release(nodes);
        }

        var areTwoLeaders = hasWon && await scene.ReadPositionAsync(leader, stop) is { Leads: true };
        await transfer;
        return areTwoLeaders;
    }
}
