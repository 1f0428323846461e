using Elastickv.Jepsen.Harness.Clusters.Keys;

namespace Elastickv.Jepsen.Harness.Clusters.Admin;

/// <summary>
/// Assumes that a writer is registered once its keys and epochs have been stable for a while under a leader. Used for
/// builds that do not report the writer registry; disk captures verify the assumption later.
/// </summary>
internal sealed class RegistrationTimer(ICluster cluster, IClusterControl control, TimeProvider time)
{
    /// <summary>
    /// How long a node may take to register as a writer. It polls for new keys every second, and backs off for up to 5
    /// s after a start.
    /// </summary>
    private static readonly TimeSpan AfterKeyChange = TimeSpan.FromSeconds(2), AfterStart = TimeSpan.FromSeconds(6);

    private readonly Dictionary<string, (KeyState Keys, int Epoch, long Since, TimeSpan Wait)> _seen =
        new(StringComparer.Ordinal);

    private readonly Lock _lock = new();

    /// <summary>
    /// Checks whether a node has had enough time to register as a writer. Also starts the other running nodes' timers,
    /// so that the waits overlap.
    /// </summary>
    public async Task<bool> HasElapsedAsync(INode writer, TimeSpan timeout, CancellationToken stop)
    {
        await Task.WhenAll(cluster.Nodes.Where(node => node.State == NodeState.Running).Select(ObserveAsync));
        lock (_lock)
            return _seen.TryGetValue(writer.Id, out var seen) && time.GetElapsedTime(seen.Since) >= seen.Wait;

        async Task ObserveAsync(INode node)
        {
            var hasLeader =
                await control.FindPositionAsync(node, timeout, stop) is { Follows: true } or { Leads: true };
            var sidecar = SidecarContent.Parse(await node.ReadSidecarAsync(stop));
            lock (_lock)
            {
                _seen.Remove(node.Id, out var before);
                if (!hasLeader || sidecar is null)
                    return;
                var (keys, epoch) = (KeyState.Of(sidecar), sidecar.Keys.Values.Sum(key => key.LocalEpoch));
                _seen[node.Id] = (keys, epoch) == (before.Keys, before.Epoch)
                    ? before
                    : (keys, epoch, time.GetTimestamp(), epoch == before.Epoch ? AfterKeyChange : AfterStart);
            }
        }
    }
}
