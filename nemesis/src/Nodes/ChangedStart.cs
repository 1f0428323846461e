using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Nemesis.Nodes;

internal static class ChangedStart
{
    private static readonly TimeSpan StartLimit = TimeSpan.FromSeconds(10);

    /// <summary>
    /// Stops a node gracefully and restarts it with a new configuration. Returns a message if it did not start,
    /// otherwise null.
    /// </summary>
    public static async Task<string?> RestartAsync(FaultScene scene, INode node, StartChange change, CancellationToken cancellationToken)
    {
        await scene.Keeper.TakeDownAsync(node, GracefulStop.Grace, cancellationToken);
        await node.ChangeStartAsync(change, cancellationToken);
        return await scene.Keeper.BringBackAsync(node, StartLimit, cancellationToken)
            ? null
            : $"{node.Id} is not running yet";
    }
}
