using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Nemesis.Nodes;

/// <summary>A fault that hurts each of its nodes by itself.</summary>
public abstract record NodeFault : Fault
{
    /// <summary>How long a cluster usually takes to take back a node that was started again.</summary>
    protected static readonly TimeSpan RestartTime = TimeSpan.FromSeconds(2);

    /// <summary>The same for a node that refuses first, and whose sidecar is rebuilt.</summary>
    protected static readonly TimeSpan RebuildTime = TimeSpan.FromSeconds(5);

    /// <summary>The same for a follower: nobody waits for an election.</summary>
    protected static readonly TimeSpan FollowerRebuildTime = TimeSpan.FromSeconds(2.5);

    private static readonly TimeSpan RecoveryLimit = TimeSpan.FromSeconds(10);

    public override string Group => "process";

    public sealed override Task<string?> BeginAsync(FaultScene scene, CancellationToken cancellationToken) =>
        OnEachAsync(async node =>
        {
            await PrepareAsync(scene, scene.Node(node), cancellationToken);
            return await HurtAsync(scene, node, cancellationToken);
        });

    public sealed override Task<string?> EndAsync(FaultScene scene, CancellationToken cancellationToken) =>
        OnEachAsync(node => RepairAsync(scene, node, cancellationToken));

    /// <summary>Waits for what must hold before the node is hurt.</summary>
    private protected virtual Task PrepareAsync(FaultScene scene, INode node, CancellationToken cancellationToken) => Task.CompletedTask;

    protected abstract Task<string?> HurtAsync(FaultScene scene, string node, CancellationToken cancellationToken);

    /// <summary>As a rule, starts the node again, and rebuilds its sidecar if that must be.</summary>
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
