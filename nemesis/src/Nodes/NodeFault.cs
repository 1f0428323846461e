using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Nemesis.Nodes;

/// <summary>Base class for faults that are injected into and healed on each target node independently.</summary>
internal abstract record NodeFault : Fault
{
    protected static readonly TimeSpan RestartTime = TimeSpan.FromSeconds(2);

    /// <summary>The typical recovery time of a node that refuses to start until its sidecar is rebuilt.</summary>
    protected static readonly TimeSpan RebuildTime = TimeSpan.FromSeconds(5);

    /// <summary>The typical recovery time of a follower whose sidecar is rebuilt, which needs no election.</summary>
    protected static readonly TimeSpan FollowerRebuildTime = TimeSpan.FromSeconds(2.5);

    private static readonly TimeSpan RecoveryLimit = TimeSpan.FromSeconds(10);

    public sealed override Task<string?> BeginAsync(FaultScene scene, CancellationToken cancellationToken) =>
        OnEachAsync(async node =>
        {
            await PrepareAsync(scene, scene.Node(node), cancellationToken);
            return await HurtAsync(scene, node, cancellationToken);
        });

    public sealed override Task<string?> EndAsync(FaultScene scene, CancellationToken cancellationToken) =>
        OnEachAsync(node => RepairAsync(scene, node, cancellationToken));

    /// <summary>Waits for any precondition before the fault is injected into a node.</summary>
    private protected virtual Task PrepareAsync(FaultScene scene, INode node, CancellationToken cancellationToken) => Task.CompletedTask;

    protected abstract Task<string?> HurtAsync(FaultScene scene, string node, CancellationToken cancellationToken);

    /// <summary>Heals the fault on one node. By default, restarts it and rebuilds its sidecar if necessary.</summary>
    protected virtual async Task<string?> RepairAsync(FaultScene scene, string node, CancellationToken cancellationToken) =>
        await scene.Keeper.BringBackAsync(scene.Node(node), scene.Profile.ElectionTimeout(RecoveryLimit), cancellationToken)
            ? null
            : $"{node} is not running yet";

    private async Task<string?> OnEachAsync(Func<string, Task<string?>> act)
    {
        var details = (await Task.WhenAll(Nodes.Select(act))).OfType<string>().ToImmutableArray();
        return details.IsEmpty ? null : string.Join("; ", details);
    }
}
