using System.ComponentModel;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Runs.Logs;

namespace Elastickv.Jepsen.Harness.Runs.Recovery;

/// <summary>Ends all trouble: links are whole, no node sleeps, every node runs or has shown that it will not.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class Healer(ICluster cluster, NodeKeeper keeper, Timeline timeline)
{
    /// <summary>A sidecar is rebuilt from a leader: the others must have started and elected one, which on a busy machine takes its time.</summary>
    private static readonly TimeSpan RecoveryLimit = TimeSpan.FromSeconds(60);

    /// <summary>The same for a cluster that was seen to be stuck, and will hardly agree on anything.</summary>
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
