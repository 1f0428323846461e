using System.Collections.Immutable;

namespace Elastickv.Jepsen.Harness.Clusters.Containers;

/// <summary>Manages one node's iptables rules, <c>tc</c> queue and traffic counters. Changes are serialized.</summary>
internal sealed class NodeFilter(Toolbox toolbox, IReadOnlyList<FilterPeer> peers)
{
    private readonly AsyncLock _changeLock = new();
    private readonly Lock _countsLock = new();
    private readonly Dictionary<string, LinkFaults> _arriving = peers.ToDictionary(peer => peer.Node, _ => LinkFaults.None, StringComparer.Ordinal);
    private readonly Dictionary<string, LinkFaults> _leaving = peers.ToDictionary(peer => peer.Node, _ => LinkFaults.None, StringComparer.Ordinal);
    private readonly Dictionary<string, LinkCounts> _counts = peers.ToDictionary(peer => peer.Node, _ => new LinkCounts(), StringComparer.Ordinal);
    private IReadOnlyList<FilterPeer> _isolatedFrom = [];

    public string Node => toolbox.Node;

    /// <summary>The inbound traffic from each peer, as of the last rule change.</summary>
    public IReadOnlyList<LinkTraffic> Traffic
    {
        get
        {
            lock (_countsLock)
                return [.. _counts.Select(peer => peer.Value.Traffic(peer.Key, Node))];
        }
    }

    /// <summary>Adds the sender-side delay and duplication counters to an outbound link's traffic.</summary>
    public LinkTraffic WithSenderCounts(LinkTraffic link)
    {
        lock (_countsLock)
            return link with { Delayed = _counts[link.To].Delayed, Duplicated = _counts[link.To].Duplicated };
    }

    public Task SetUpAsync(CancellationToken cancellationToken)
    {
        toolbox.Rules = CreateRestoreScript;
        return RestoreAsync(FilterRules.Setup(peers), cancellationToken);
    }

    /// <summary>Changes what happens to packets that arrive from a node.</summary>
    public async Task ChangeInboundAsync(string from, Func<LinkFaults, LinkFaults> change, CancellationToken cancellationToken)
    {
        using var turn = await _changeLock.TakeAsync(cancellationToken);
        var faults = change(_arriving[from]);
        if (faults == _arriving[from])
            return;
        _arriving[from] = faults;
        await ReplaceAsync([FilterRules.Arriving(Peer(from), faults)], [from], cancellationToken);
    }

    /// <summary>Changes what happens to packets that leave for a node.</summary>
    public async Task ChangeOutboundAsync(string to, Func<LinkFaults, LinkFaults> change, CancellationToken cancellationToken)
    {
        using var turn = await _changeLock.TakeAsync(cancellationToken);
        var before = _leaving[to];
        var after = change(before);
        _leaving[to] = after;
        if (!before.Doubled.Equals(after.Doubled))
            await DuplicateAsync([Peer(to)], cancellationToken);
        if ((before.Delay, before.BytesPerSecond) != (after.Delay, after.BytesPerSecond))
            await ShapeAsync(cancellationToken);
    }

    /// <summary>Resets all TCP connections with a peer and returns their port pairs.</summary>
    public async Task<ImmutableHashSet<(int Low, int High)>> ResetAsync(string peer, CancellationToken cancellationToken)
    {
        using var turn = await _changeLock.TakeAsync(cancellationToken);
        var ended = EndedConnections.Parse(
            await toolbox.RunAsync(["ss", "-H", "-t", "-n", "-K", "dst", $"{Peer(peer).Address}"], cancellationToken));
        lock (_countsLock)
            _counts[peer].Reset += ended.Count;
        return ended;
    }

    /// <summary>
    /// Starts or stops dropping all peer traffic. Isolation is independent of faults and is not counted.
    /// </summary>
    public async Task SetIsolatedAsync(bool isIsolated, CancellationToken cancellationToken)
    {
        using var turn = await _changeLock.TakeAsync(cancellationToken);
        _isolatedFrom = isIsolated ? peers : [];
        await RestoreAsync(FilterRules.Isolation(_isolatedFrom), cancellationToken);
    }

    /// <summary>Removes all faults and updates the counters.</summary>
    public async Task HealAsync(CancellationToken cancellationToken)
    {
        using var turn = await _changeLock.TakeAsync(cancellationToken);
        var shaped = _leaving.Values.Any(faults => faults.IsShaped);
        var duplicated = peers.Where(peer => _leaving[peer.Node].Doubled > 0).ToList();
        foreach (var peer in peers)
            _arriving[peer.Node] = _leaving[peer.Node] = LinkFaults.None;
        var rules = peers.Select(peer => FilterRules.Arriving(peer, LinkFaults.None));
        await ReplaceAsync(rules, [.. peers.Select(peer => peer.Node)], cancellationToken);
        if (duplicated.Count > 0)
            await DuplicateAsync(duplicated, cancellationToken);
        if (shaped)
            await ShapeAsync(cancellationToken);
    }

    /// <summary>
    /// Returns a script that recreates the rules in a restarted toolbox container, and carries the counters over.
    /// </summary>
    private string CreateRestoreScript()
    {
        lock (_countsLock)
        {
            foreach (var counts in _counts.Values)
                counts.Restart();
        }

        var rules = peers.Select(peer => FilterRules.Arriving(peer, _arriving[peer.Node]) + FilterRules.Leaving(peer, _leaving[peer.Node]));
        return Restore(FilterRules.Setup(peers) + FilterRules.Isolation(_isolatedFrom) + string.Concat(rules))
            + QueueRules.Script([.. peers.Select(peer => (peer, _leaving[peer.Node]))]);
    }

    /// <summary>Replaces inbound chains, first reading the counters that the replacement resets.</summary>
    private async Task ReplaceAsync(IEnumerable<string> rules, IReadOnlyList<string> replaced, CancellationToken cancellationToken)
    {
        var saved = await toolbox.RunAsync(["sh", "-c", $"iptables-save -c -t filter\n{Restore(string.Concat(rules))}"], cancellationToken);
        lock (_countsLock)
        {
            foreach (var (peer, counts) in _counts)
                counts.Read(FilterCounts.Arrived(saved, peer), FilterCounts.Dropped(saved, peer), replaced.Contains(peer));
        }
    }

    private Task<string> RestoreAsync(string rules, CancellationToken cancellationToken) => toolbox.RunAsync(["sh", "-c", Restore(rules)], cancellationToken);

    /// <summary>
    /// Replaces the packet duplication rules for the given peers, adding the old rules' counters to the totals.
    /// </summary>
    private async Task DuplicateAsync(List<FilterPeer> changed, CancellationToken cancellationToken)
    {
        var rules = Restore(string.Concat(changed.Select(peer => FilterRules.Leaving(peer, _leaving[peer.Node]))));
        var saved = await toolbox.RunAsync(["sh", "-c", $"iptables-save -c -t mangle\n{rules}"], cancellationToken);
        lock (_countsLock)
        {
            foreach (var peer in changed)
                _counts[peer.Node].Duplicated += FilterCounts.Duplicated(saved, peer.Node).Packets;
        }
    }

    /// <summary>
    /// Replaces the node's <c>tc</c> queueing discipline, adding the old one's delayed bytes to the totals.
    /// </summary>
    private async Task ShapeAsync(CancellationToken cancellationToken)
    {
        var queue = QueueRules.Script([.. peers.Select(peer => (peer, _leaving[peer.Node]))]);
        var statistics = await toolbox.RunAsync(["sh", "-c", $"{QueueRules.Statistics}\n{queue}"], cancellationToken);
        lock (_countsLock)
        {
            foreach (var (index, peer) in peers.Index())
                _counts[peer.Node].Delayed += QueueRules.ShapedBytes(statistics, index);
        }
    }

    private static string Restore(string rules) => $"iptables-restore -w --noflush <<'END'\n{rules}END\n";

    private FilterPeer Peer(string node) => peers.First(peer => peer.Node == node);
}
