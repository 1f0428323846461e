using System.Net;

namespace Elastickv.Jepsen.Harness.Clusters;

/// <summary>
/// The directed links between nodes: every node-to-node connection (Raft, admin and forwarded Redis) runs through them.
/// A link from a to b carries the bytes that a sends to b, on connections opened by either.
/// </summary>
public interface INetwork
{
    /// <summary>What went over each directed link so far, and what a fault held back: the proof that a partition cut something.</summary>
    IReadOnlyList<LinkTraffic> Traffic { get; }

    /// <summary>Nothing passes from one node to the other until healed; connections stay open and bytes wait, as with dropped packets.</summary>
    Task CutAsync(string from, string to, CancellationToken cancellationToken);

    /// <summary>Delays every byte of the link by <paramref name="delay"/>, and with <paramref name="bytesPerSecond"/> &gt; 0 limits its rate. Only where <see cref="MachineAbilities.Delays"/>.</summary>
    Task SlowAsync(string from, string to, TimeSpan delay, long bytesPerSecond, CancellationToken cancellationToken);

    /// <summary>
    /// Sets the delay of the peers' connections to one port of a node. Returns how many bytes the earlier setting
    /// delayed. Only without <see cref="MachineAbilities.Packets"/>.
    /// </summary>
    long DelayPort(IPEndPoint port, TimeSpan delay) => 0;

    /// <summary>Loses packets of the link at random. Only where <see cref="MachineAbilities.Packets"/>.</summary>
    /// <param name="share">Which part of them, above 0 and below 1.</param>
    Task LoseAsync(string from, string to, double share, CancellationToken cancellationToken);

    /// <summary>Delivers packets of the link twice at random. Only where <see cref="MachineAbilities.Packets"/>.</summary>
    /// <param name="share">Which part of them, above 0 and below 1.</param>
    Task DuplicateAsync(string from, string to, double share, CancellationToken cancellationToken);

    /// <summary>Resets (RST) every open connection between the two nodes, in both directions.</summary>
    Task ResetAsync(string from, string to, CancellationToken cancellationToken);

    /// <summary>The same, and returns how many connections were really ended.</summary>
    async Task<long> ResetAndCountAsync(string from, string to, CancellationToken cancellationToken)
    {
        var before = Count();
        await ResetAsync(from, to, cancellationToken);
        return Count() - before;

        long Count() => Traffic
            .Where(link => (link.From, link.To) == (from, to) || (link.From, link.To) == (to, from))
            .Sum(link => link.Reset);
    }

    /// <summary>
    /// Cuts a node off from all others for the suite's own purposes, or ends that. The drivers keep this apart from
    /// faults: it is not counted as traffic that was held back, and healing a link does not end it.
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

    /// <summary>Replaces all that is done to one link. The drivers never open a cut link on the way.</summary>
    async Task SetAsync(string from, string to, LinkCondition condition, CancellationToken cancellationToken)
    {
        await HealAsync(from, to, cancellationToken);
        await condition.ImposeAsync(this, from, to, cancellationToken);
    }

    /// <summary>Undoes everything that is done to one link.</summary>
    Task HealAsync(string from, string to, CancellationToken cancellationToken);

    /// <summary>Undoes everything that is done to any link.</summary>
    Task HealAllAsync(CancellationToken cancellationToken);
}
