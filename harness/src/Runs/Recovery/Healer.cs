using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Runs.Logs;

namespace Elastickv.Jepsen.Harness.Runs.Recovery;

/// <summary>Heals all links, resumes paused nodes, and tries to recover stopped ones at the end of a run.</summary>
internal sealed class Healer(ICluster cluster, NodeKeeper keeper, Timeline timeline)
{
    /// <summary>
    /// The recovery timeout. It allows for the other nodes to start and elect a leader from which a sidecar can be
    /// rebuilt.
    /// </summary>
    private static readonly TimeSpan RecoveryLimit = TimeSpan.FromSeconds(60);

    /// <summary>The shorter recovery timeout for a cluster that is known to be stuck.</summary>
    private static readonly TimeSpan RecoveryLimitWhenStuck = TimeSpan.FromSeconds(5);

    internal bool IsStuck { get; init; }

    public async Task HealAsync(CancellationToken cancellationToken)
    {
        await cluster.Network.HealAllAsync(cancellationToken);
        await Task.WhenAll(cluster.Nodes.Select(node => HealAsync(node, cancellationToken)));
        timeline.Record(RunEventKind.Healed, "healed", [.. cluster.Nodes.Where(node => node.State == NodeState.Running).Select(node => node.Id)]);
    }

    private async Task HealAsync(INode node, CancellationToken cancellationToken)
    {
        await node.ResumeAsync(cancellationToken);
        await keeper.BringBackAsync(node, IsStuck ? RecoveryLimitWhenStuck : RecoveryLimit, cancellationToken);
    }
}
