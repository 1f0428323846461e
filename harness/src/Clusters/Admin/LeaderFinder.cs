using Elastickv.Proto;

namespace Elastickv.Jepsen.Harness.Clusters.Admin;

/// <summary>
/// Finds the Raft leader by querying all running nodes in parallel. If several claim leadership, the highest term wins.
/// The result may already be stale.
/// </summary>
internal sealed class LeaderFinder(ICluster cluster, TimeProvider time)
{
    /// <summary>The polling interval.</summary>
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(50);

    /// <summary>The Raft group, counted from 1.</summary>
    public int Group { get; init; } = 1;

    /// <summary>How long one node may take to answer: a hung node must not hold up the others for long.</summary>
    internal TimeSpan StatusTimeout { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>Returns the current leader, or null if no node claims leadership.</summary>
    public async Task<Leader?> FindAsync(CancellationToken cancellationToken)
    {
        var running = cluster.Nodes.Where(node => node.State == NodeState.Running);
        var answers = await Task.WhenAll(running.Select(node => AskAsync(node, cancellationToken)));
        return answers.OfType<Leader>().MaxBy(leader => leader.Term);
    }

    /// <summary>Polls for a leader. Returns null if there is none within <paramref name="limit"/>.</summary>
    public Task<Leader?> WaitAsync(TimeSpan limit, CancellationToken cancellationToken) =>
        Repeat.UntilAsync(FindAsync, leader => leader is not null, Pause, limit, time, cancellationToken);

    private async Task<Leader?> AskAsync(INode node, CancellationToken cancellationToken)
    {
        try
        {
            var status = await new RaftAdmin(new GrpcClient(node.GroupAdmins[Group - 1], time))
                .StatusAsync(StatusTimeout, cancellationToken);
            return status.State == RaftAdminState.Leader ? new Leader(node, status.Term) : null;
        }
        catch (GrpcException)
        {
            return null;
        }
    }
}
