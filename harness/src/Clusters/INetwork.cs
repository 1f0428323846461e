using System.Net;

namespace Elastickv.Jepsen.Harness.Clusters;

/// <summary>
/// The directed links between nodes: every node-to-node connection (Raft, admin and forwarded Redis) runs through them.
/// A link from a to b carries the bytes that a sends to b, on connections opened by either.
/// </summary>
internal interface INetwork
{
    /// <summary>The traffic counters of each directed link, used to verify that a partition blocked traffic.</summary>
    IReadOnlyList<LinkTraffic> Traffic { get; }

    /// <summary>
    /// Blocks a directed link until it is healed. Connections stay open and data waits, as with dropped packets.
    /// </summary>
    Task CutAsync(string from, string to, CancellationToken cancellationToken);

    /// <summary>
    /// Delays the link's traffic, and limits its rate if <paramref name="bytesPerSecond"/> is positive. Requires
    /// <see cref="MachineAbilities.Delays"/>.
    /// </summary>
    Task SlowAsync(string from, string to, TimeSpan delay, long bytesPerSecond, CancellationToken cancellationToken);

    /// <summary>
    /// Delays peer connections to one port of a node, and returns how many bytes the previous setting delayed. Works
    /// only on proxied networks, where <see cref="MachineAbilities.Packets"/> is false.
    /// </summary>
    long DelayPort(IPEndPoint port, TimeSpan delay) => 0;

    /// <summary>Drops packets on the link at random. Requires <see cref="MachineAbilities.Packets"/>.</summary>
    /// <param name="share">The fraction of packets, strictly between 0 and 1.</param>
    Task LoseAsync(string from, string to, double share, CancellationToken cancellationToken);

    /// <summary>Duplicates packets on the link at random. Requires <see cref="MachineAbilities.Packets"/>.</summary>
    /// <param name="share">The fraction of packets, strictly between 0 and 1.</param>
    Task DuplicateAsync(string from, string to, double share, CancellationToken cancellationToken);

    /// <summary>Resets (RST) every open connection between the two nodes, in both directions.</summary>
    Task ResetAsync(string from, string to, CancellationToken cancellationToken);

    /// <summary>
    /// Isolates or reconnects a node for the suite's own purposes. Drivers do not treat this as a fault: it is not
    /// counted as blocked traffic, and healing a link does not end it.
    /// </summary>
    async Task SetIsolatedAsync(string node, bool isIsolated, CancellationToken cancellationToken)
    {
        foreach (var link in Traffic.Where(link => link.From == node || link.To == node))
        {
            await (isIsolated
                ? CutAsync(link.From, link.To, cancellationToken)
                : HealAsync(link.From, link.To, cancellationToken));
        }
    }

    /// <summary>
    /// Replaces all faults on a link. If the link is cut both before and after, drivers let nothing through in between.
    /// </summary>
    async Task SetAsync(string from, string to, LinkCondition condition, CancellationToken cancellationToken)
    {
        await HealAsync(from, to, cancellationToken);
        await condition.ApplyAsync(this, from, to, cancellationToken);
    }

    Task HealAsync(string from, string to, CancellationToken cancellationToken);

    Task HealAllAsync(CancellationToken cancellationToken);
}
