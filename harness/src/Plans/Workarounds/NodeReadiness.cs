using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Clusters.Keys;
using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Harness.Plans.Workarounds;

/// <summary>Bounded waits for the nodes to be ready for a restart or a key change.</summary>
/// <param name="isHurt">Whether an active fault keeps a node from following the leader.</param>
internal sealed class NodeReadiness(FaultScene scene, Func<string, bool> isHurt)
{
    /// <summary>The minimum wait, which covers an election and a node's 5 s registration backoff.</summary>
    private static readonly TimeSpan LeastTimeout = TimeSpan.FromSeconds(12);

    /// <summary>
    /// How long to wait for the nodes before pausing the clients. If another fault is active, the wait is abandoned
    /// instead, since the nodes may never become ready.
    /// </summary>
    private static readonly TimeSpan TimeoutUnderLoad = TimeSpan.FromSeconds(2);

    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(25);

    public ImmutableArray<string> All => [.. scene.Cluster.Nodes.Select(node => node.Id)];

    /// <summary>The nodes that no active fault disables.</summary>
    public List<INode> Healthy => [.. scene.Cluster.Nodes.Where(node => !isHurt(node.Id))];

    public List<INode> Running => Healthy.FindAll(node => node.State == NodeState.Running);

    /// <summary>
    /// Polls until the nodes are ready, pausing clients if needed. Returns the nodes not known to be ready; empty on
    /// success.
    /// </summary>
    /// <param name="findUnready">Checks the nodes once, given their leader.</param>
    public async Task<ImmutableArray<string>> WaitAsync(
        Func<INode, CancellationToken, Task<ImmutableArray<string>>> findUnready, CancellationToken stop)
    {
        var isCalm = Healthy.Count == All.Length;
        var unready = await PollAsync(TimeoutUnderLoad);
        if (isCalm && unready.Any(id => !scene.Keeper.IsLost(scene.Node(id))))
        {
            // Under load, each snapshot for a follower can be outdated before it arrives.
            scene.Clients.Hold(All);
            try
            {
                unready = await PollAsync(scene.Profile.ElectionTimeout(LeastTimeout));
            }
            finally
            {
                scene.Clients.Release(All);
            }
        }

        return unready.IsEmpty ? [] : [.. All.Where(id => unready.Contains(id) || !Running.Contains(scene.Node(id)))];

        Task<ImmutableArray<string>> PollAsync(TimeSpan timeout) =>
            Repeat.UntilAsync(AskAsync, ids => ids.IsEmpty, PollInterval, timeout, scene.Time, stop);

        async Task<ImmutableArray<string>> AskAsync(CancellationToken token)
        {
            try
            {
                return await scene.Control.FindLeaderAsync(TimeSpan.Zero, token) is { } leader && !isHurt(leader.Id)
                    ? await findUnready(leader, token)
                    : All;
            }
            catch (GrpcException)
            {
                return All;
            }
        }
    }

    public Task<bool> TryWriteAsync(INode leader, CancellationToken stop) =>
        scene.Control.TryWriteAsync(leader, 1, scene.Profile.ScaleTimeout(RequestTimeout), stop);

    /// <summary>
    /// Returns the running nodes that are missing from the writer registry. Empty while storage encryption is off.
    /// </summary>
    public async Task<ImmutableArray<string>> FindUnregisteredAsync(INode leader, CancellationToken stop) =>
        SidecarContent.Parse(await leader.ReadSidecarAsync(stop)) is { StorageEnvelopeActive: true }
            ? await FindFailingAsync(Running, node => scene.Control.IsRegisteredAsync(leader, node, RequestTimeout, stop))
            : [];

    /// <summary>Returns the nodes that do not apply the leader's current log within a second.</summary>
    public async Task<ImmutableArray<string>> FindLaggingAsync(INode leader, List<INode> nodes, CancellationToken stop)
    {
        var position = await scene.Control.GetPositionAsync(leader, RequestTimeout, stop);
        var target = Math.Max(position.Logged, position.Committed);
        return await FindFailingAsync(nodes, node => Repeat.UntilAsync(
            async token => (await scene.Control.FindPositionAsync(node, RequestTimeout, token))?.Applied >= target,
            PollInterval, RequestTimeout, scene.Time, stop));
    }

    private static async Task<ImmutableArray<string>> FindFailingAsync(List<INode> nodes, Func<INode, Task<bool>> check)
    {
        var passed = await Task.WhenAll(nodes.Select(check));
        return [.. nodes.Where((_, index) => !passed[index]).Select(node => node.Id)];
    }
}
