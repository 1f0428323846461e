using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Nemesis.Keys;

/// <summary>
/// Waits until a node has persisted enough state to detect a tampered sidecar. A follower on a busy machine may lag by
/// seconds.
/// </summary>
internal static class SettledSidecars
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(8);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);

    /// <summary>Waits until the node has durably applied the key bootstrap. Returns false on timeout.</summary>
    public static Task<bool> WaitForFirstAsync(FaultScene scene, INode node, CancellationToken cancellationToken) =>
        Repeat.UntilAsync(stop => scene.Sidecars.SettleFirstAsync(node, stop), PollInterval, Timeout, scene.Time, cancellationToken);

    /// <summary>
    /// Waits until there is an older copy of the node's sidecar that it must refuse. Returns false on timeout.
    /// </summary>
    public static Task<bool> WaitForOlderAsync(FaultScene scene, INode node, CancellationToken cancellationToken) =>
        Repeat.UntilAsync(
            async stop =>
            {
                await scene.Sidecars.SettleAsync(node, stop);
                return scene.Sidecars.Older(node.Id) is not null;
            },
            PollInterval,
            Timeout,
            scene.Time,
            cancellationToken);
}
