using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Nemesis.Nodes;

internal static class Leadership
{
    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan TransferTimeout = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan ReconnectTimeout = TimeSpan.FromSeconds(30);

    /// <summary>
    /// Transfers leadership to a node once it has caught up, since a transfer blocks writes. Reconnecting after a
    /// partition can take many seconds.
    /// </summary>
    public static async Task<bool> LeadOnceCaughtUpAsync(
        FaultScene scene, INode node, CancellationToken cancellationToken)
    {
        ulong? committed = null;
        return node.State == NodeState.Running
            && await Repeat.UntilAsync(TryAsync, Pause, ReconnectTimeout, scene.Time, cancellationToken);

        async Task<bool> TryAsync(CancellationToken stop)
        {
            if (committed is null && await scene.Control.FindLeaderAsync(CallTimeout, stop) is { } leader)
                committed = (await scene.Control.FindPositionAsync(leader, CallTimeout, stop))?.Committed;
            var isBehind = (await scene.Control.FindPositionAsync(node, CallTimeout, stop))?.Committed < committed;
            return !isBehind && await LeadsAsync(scene, node, stop);
        }
    }

    /// <summary>Requests leadership transfers until the node is leader. Returns false on timeout.</summary>
    public static async Task<bool> MakeLeaderAsync(FaultScene scene, INode node, CancellationToken cancellationToken) =>
        await Repeat.UntilAsync(
            stop => LeadsAsync(scene, node, stop),
            Pause,
            scene.Profile.ScaleTimeout(TransferTimeout),
            scene.Time,
            cancellationToken);

    /// <summary>Requests leadership transfers until another node is leader. Returns false on timeout.</summary>
    public static async Task<bool> MakeFollowerAsync(FaultScene scene, INode node, CancellationToken cancellationToken) =>
        await Repeat.UntilAsync(
            stop => FollowsAsync(scene, node, stop),
            Pause,
            scene.Profile.ScaleTimeout(TransferTimeout),
            scene.Time,
            cancellationToken);

    private static async Task<bool> FollowsAsync(FaultScene scene, INode node, CancellationToken cancellationToken)
    {
        if (await scene.Control.FindLeaderAsync(CallTimeout, cancellationToken) is not { } leader)
            return false;
        if (leader.Id != node.Id)
            return true;
        try
        {
            await scene.Control.TransferLeadershipAsync(leader, CallTimeout, cancellationToken);
        }
        catch (GrpcException)
        {
            // The caller retries.
        }

        return false;
    }

    /// <summary>Returns true if the node is leader. Otherwise requests a transfer to it and returns false.</summary>
    private static async Task<bool> LeadsAsync(FaultScene scene, INode node, CancellationToken cancellationToken)
    {
        if (node.State != NodeState.Running || await scene.Control.FindLeaderAsync(CallTimeout, cancellationToken) is not { } leader)
            return false;
        if (leader.Id == node.Id)
            return true;
        try
        {
            var members = await scene.Control.GetMembersAsync(leader, CallTimeout, cancellationToken);
            if (members.FirstOrDefault(member => member.Id == node.Id) is { } member)
                await scene.Control.TransferLeadershipAsync(leader, member, CallTimeout, cancellationToken);
        }
        catch (GrpcException)
        {
            // The caller retries.
        }

        return false;
    }
}
