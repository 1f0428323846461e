namespace Elastickv.Jepsen.Harness.Clusters.Admin;

/// <summary>Finds and moves the leaders of all Raft groups.</summary>
internal sealed class GroupLeaders(ICluster cluster, IClusterControl control)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(1);

    /// <summary>The leader of each group, the default group first; null where no node leads now.</summary>
    public Task<INode?[]> FindAsync(CancellationToken cancellationToken) => Task.WhenAll(
        Enumerable.Range(1, cluster.Groups)
            .Select(group => control.ForGroup(group).FindLeaderAsync(TimeSpan.Zero, cancellationToken)));

    /// <summary>
    /// Tries once to transfer every group's leadership to the default group's leader. Returns true if no transfer was
    /// needed.
    /// </summary>
    public Task<bool> TryGatherAsync(CancellationToken cancellationToken) => TryPlaceAsync(step: 0, cancellationToken);

    /// <summary>
    /// Tries once to spread the groups' leaders round-robin over the nodes. Returns true if no transfer was needed.
    /// </summary>
    public Task<bool> TryScatterAsync(CancellationToken cancellationToken) => TryPlaceAsync(step: 1, cancellationToken);

    private async Task<bool> TryPlaceAsync(int step, CancellationToken cancellationToken)
    {
        var leaders = await FindAsync(cancellationToken);
        if (leaders[0] is not { } first)
            return false;
        var place = cluster.Nodes.Index().First(node => node.Item.Id == first.Id).Index;
        var moves = leaders
            .Select((leader, index) => (Group: index + 1, From: leader, To: cluster.Nodes[(place + (index * step)) % cluster.Nodes.Count]))
            .Where(move => move.From?.Id != move.To.Id)
            .ToList();
        await Task.WhenAll(moves.Where(move => move.From is not null)
            .Select(move => TransferAsync(control.ForGroup(move.Group), move.From!, move.To, cancellationToken)));
        return moves.Count == 0;
    }

    private static async Task TransferAsync(
        IClusterControl group, INode leader, INode successor, CancellationToken cancellationToken)
    {
        try
        {
            // A leader takes no writes during a transfer, so one to a member that lags would stall the group.
            var committed = (await group.GetPositionAsync(leader, Timeout, cancellationToken)).Committed;
            if ((await group.GetPositionAsync(successor, Timeout, cancellationToken)).Logged < committed)
                return;
            var members = await group.GetMembersAsync(leader, Timeout, cancellationToken);
            if (members.FirstOrDefault(member => member.Id == successor.Id) is { } member)
                await group.TransferLeadershipAsync(leader, member, Timeout, cancellationToken);
        }
        catch (GrpcException)
        {
            // The caller tries again.
        }
    }
}
