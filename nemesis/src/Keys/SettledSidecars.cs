using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Nemesis.Keys;

/// <summary>Waits until a node must refuse a tampered sidecar. A follower on a busy machine may be seconds behind.</summary>
internal static class SettledSidecars
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(8);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);

    /// <summary>Whether the node has certainly stored that it applied the bootstrap.</summary>
    public static Task<bool> WaitForFirstAsync(FaultScene scene, INode node, CancellationToken cancellationToken) =>
        Repeat.UntilAsync(stop => scene.Sidecars.SettleFirstAsync(node, stop), PollInterval, Timeout, scene.Time, cancellationToken);

    /// <summary>Whether the node has had an older sidecar that it must refuse.</summary>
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
