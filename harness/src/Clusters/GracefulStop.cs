namespace Elastickv.Jepsen.Harness.Clusters;

/// <summary>
/// Lets a stopping node exit by itself. elastickv hands over its leadership for up to 5 s, closes its port, and then
/// waits 10 s for streams that its peers never end.
/// </summary>
internal static class GracefulStop
{
    /// <summary>The time after which a node that got SIGTERM counts as hung.</summary>
    public static readonly TimeSpan Grace = TimeSpan.FromSeconds(20);

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(250);

    /// <summary>Resets the connections between a node and the others.</summary>
    public static Task DropPeersAsync(INetwork network, string node, IEnumerable<string> all) => Task.WhenAll(
        all.Where(peer => peer != node).Select(peer => network.ResetAsync(node, peer, CancellationToken.None)));

    /// <summary>Waits for a stop, and ends the peers' streams once the node has handed over.</summary>
    public static async Task WaitAsync(Task stopping, Func<Task<bool>> isOpen, Func<Task> dropPeers, TimeProvider time)
    {
        while (await Task.WhenAny(stopping, Task.Delay(Pause, time, CancellationToken.None)) != stopping)
        {
            if (!await isOpen())
                await dropPeers();
        }

        await stopping;
    }
}
