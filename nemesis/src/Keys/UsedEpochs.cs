using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Nemesis.Keys;

/// <summary>
/// Makes a node durably register a second or later nonce epoch. The node can then detect a key file with outdated
/// epochs (spec §5.5).
/// </summary>
internal static class UsedEpochs
{
    private static readonly TimeSpan StartLimit = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(1);

    /// <summary>The timeout for a writer registration, allowing for one retry after 5 s.</summary>
    private static readonly TimeSpan RegistrationTimeout = TimeSpan.FromSeconds(8);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    /// <summary>The time allowed for a node to persist an entry after reporting it as applied.</summary>
    private static readonly TimeSpan PersistDelay = TimeSpan.FromSeconds(1);

    /// <summary>
    /// Restarts a node that is still in its first nonce epoch, and waits for the new epoch's registration. Returns
    /// whether the node must now refuse a first-epoch sidecar.
    /// </summary>
    public static async Task<bool> LeaveFirstEpochAsync(FaultScene scene, INode node, CancellationToken cancellationToken)
    {
        if (!await HasLeftFirstAsync(node, cancellationToken))
        {
            await node.KillAsync(cancellationToken);
            await scene.Keeper.BringBackAsync(node, StartLimit, cancellationToken);
        }

        return await HasLeftFirstAsync(node, cancellationToken)
            && await WaitForRegistrationAsync(scene, node, cancellationToken)
            && await scene.Control.FindLeaderAsync(CallTimeout, cancellationToken) is { } leader
            && await scene.Control.FindPositionAsync(leader, CallTimeout, cancellationToken) is { } registered
            && await WaitAsync(async stop => await scene.Control.FindPositionAsync(node, CallTimeout, stop) is { } own && own.Applied >= registered.Applied)
            && await StoreAsync();

        Task<bool> WaitAsync(Func<CancellationToken, Task<bool>> ask) => Repeat.UntilAsync(ask, Pause, RegistrationTimeout, scene.Time, cancellationToken);

        async Task<bool> StoreAsync()
        {
            await Task.Delay(PersistDelay, scene.Time, cancellationToken);
            return true;
        }
    }

    /// <summary>Waits until the leader lists the node as a writer in its present epoch. Returns whether it does.</summary>
    public static Task<bool> WaitForRegistrationAsync(FaultScene scene, INode node, CancellationToken cancellationToken) =>
        Repeat.UntilAsync(stop => IsRegisteredAsync(scene, node, stop), Pause, RegistrationTimeout, scene.Time, cancellationToken);

    private static async Task<bool> HasLeftFirstAsync(INode node, CancellationToken cancellationToken) =>
        await SidecarKeys.ReadAsync(node, cancellationToken) is { } sidecar && sidecar.Keys.TryGetValue(sidecar.ActiveStorage, out var key) && key.LocalEpoch > 0;

    private static async Task<bool> IsRegisteredAsync(FaultScene scene, INode node, CancellationToken cancellationToken)
    {
        try
        {
            return await scene.Control.FindLeaderAsync(CallTimeout, cancellationToken) is { } leader && await scene.Control.IsRegisteredAsync(leader, node, CallTimeout, cancellationToken);
        }
        catch (GrpcException)
        {
            // The caller retries.
            return false;
        }
    }
}
