using System.Collections.Immutable;

namespace Elastickv.Jepsen.Harness.Clusters.Containers;

/// <summary>The packet filter and the queue of one node, and what they have counted. One change at a time.</summary>
internal sealed class NodeFilter(Toolbox toolbox, IReadOnlyList<FilterPeer> peers)
{
    private readonly Turn _turn = new();
    private readonly Lock _countsLock = new();
    private readonly Dictionary<string, LinkFaults> _arriving = peers.ToDictionary(peer => peer.Node, _ => LinkFaults.None, StringComparer.Ordinal);
    private readonly Dictionary<string, LinkFaults> _leaving = peers.ToDictionary(peer => peer.Node, _ => LinkFaults.None, StringComparer.Ordinal);
    private readonly Dictionary<string, LinkCounts> _counts = peers.ToDictionary(peer => peer.Node, _ => new LinkCounts(), StringComparer.Ordinal);

    public string Node => toolbox.Node;

    /// <summary>What arrived here from each other node, as of the last change.</summary>
    public IReadOnlyList<LinkTraffic> Traffic
    {
        get
        {
            lock (_countsLock)
                return [.. _counts.Select(peer => peer.Value.Traffic(peer.Key, Node))];
        }
    }

    public Task SetUpAsync(CancellationToken cancellationToken)
    {
        toolbox.Rules = Again;
        return RestoreAsync(FilterRules.Setup(peers), cancellationToken);
    }

    /// <summary>Changes what happens to packets that arrive from a node.</summary>
    public async Task ArrivingAsync(string from, Func<LinkFaults, LinkFaults> change, CancellationToken cancellationToken)
    {
        using var turn = await _turn.TakeAsync(cancellationToken);
        var faults = change(_arriving[from]);
        if (faults == _arriving[from])
            return;
        _arriving[from] = faults;
        await ReplaceAsync([FilterRules.Arriving(Peer(from), faults)], [from], cancellationToken);
    }

    /// <summary>Changes what happens to packets that leave for a node.</summary>
    /// <returns>Whether that changed anything.</returns>
    public async Task<bool> LeavingAsync(string to, Func<LinkFaults, LinkFaults> change, CancellationToken cancellationToken)
    {
        using var turn = await _turn.TakeAsync(cancellationToken);
        var before = _leaving[to];
        var after = change(before);
        _leaving[to] = after;
        if (!before.Doubled.Equals(after.Doubled))
            await RestoreAsync(FilterRules.Leaving(Peer(to), after), cancellationToken);
        if ((before.Delay, before.BytesPerSecond) != (after.Delay, after.BytesPerSecond))
            await ShapeAsync(cancellationToken);
        return before != after;
    }

    /// <summary>Brings <see cref="Traffic"/> up to date without changing a rule.</summary>
    public async Task CountAsync(CancellationToken cancellationToken)
    {
        using var turn = await _turn.TakeAsync(cancellationToken);
        Read(await toolbox.RunAsync(["sh", "-c", "iptables-save -c -t filter"], cancellationToken), replaced: []);
    }

    /// <summary>Ends every connection with a node; both sides are told (RST).</summary>
    public async Task<ImmutableHashSet<(int Low, int High)>> ResetAsync(string peer, CancellationToken cancellationToken)
    {
        using var turn = await _turn.TakeAsync(cancellationToken);
        var ended = EndedConnections.Parse(
            await toolbox.RunAsync(["ss", "-H", "-t", "-n", "-K", "dst", $"{Peer(peer).Address}"], cancellationToken));
        lock (_countsLock)
            _counts[peer].Reset += ended.Count;
        return ended;
    }

    /// <summary>Drops all packets from and to the other nodes, apart from what faults do and uncounted; or ends that.</summary>
    public async Task SetIsolatedAsync(bool isIsolated, CancellationToken cancellationToken)
    {
        using var turn = await _turn.TakeAsync(cancellationToken);
        await RestoreAsync(FilterRules.Isolation(isIsolated ? peers : []), cancellationToken);
    }

    /// <summary>Undoes everything, and counts once more.</summary>
    public async Task HealAsync(CancellationToken cancellationToken)
    {
        using var turn = await _turn.TakeAsync(cancellationToken);
        var shaped = _leaving.Values.Any(faults => faults.IsShaped);
        foreach (var peer in peers)
            _arriving[peer.Node] = _leaving[peer.Node] = LinkFaults.None;
        var rules = peers.SelectMany(peer => new[] { FilterRules.Arriving(peer, LinkFaults.None), FilterRules.Leaving(peer, LinkFaults.None) });
        await ReplaceAsync(rules, [.. peers.Select(peer => peer.Node)], cancellationToken);
        if (shaped)
            await ShapeAsync(cancellationToken);
    }

    /// <summary>Everything anew, for a toolbox that begins again. Its counts begin again, too.</summary>
    private string Again()
    {
        lock (_countsLock)
        {
            foreach (var counts in _counts.Values)
                counts.Restart();
        }

        var rules = peers.Select(peer => FilterRules.Arriving(peer, _arriving[peer.Node]) + FilterRules.Leaving(peer, _leaving[peer.Node]));
        return Restore(FilterRules.Setup(peers) + string.Concat(rules)) + QueueRules.Script([.. peers.Select(peer => (peer, _leaving[peer.Node]))]);
    }

    /// <summary>Replacing a chain sets its counts to zero, so they are read before.</summary>
    private async Task ReplaceAsync(IEnumerable<string> rules, IReadOnlyList<string> replaced, CancellationToken cancellationToken)
    {
        var saved = await toolbox.RunAsync(["sh", "-c", $"iptables-save -c -t filter\n{Restore(string.Concat(rules))}"], cancellationToken);
        Read(saved, replaced);
    }

    private void Read(string saved, IReadOnlyList<string> replaced)
    {
        lock (_countsLock)
        {
            foreach (var (peer, counts) in _counts)
                counts.Read(FilterCounts.Arrived(saved, peer), FilterCounts.Dropped(saved, peer), replaced.Contains(peer));
        }
    }

    private Task<string> RestoreAsync(string rules, CancellationToken cancellationToken) => toolbox.RunAsync(["sh", "-c", Restore(rules)], cancellationToken);

    private Task<string> ShapeAsync(CancellationToken cancellationToken) =>
        toolbox.RunAsync(["sh", "-c", QueueRules.Script([.. peers.Select(peer => (peer, _leaving[peer.Node]))])], cancellationToken);

    private static string Restore(string rules) => $"iptables-restore -w --noflush <<'END'\n{rules}END\n";

    private FilterPeer Peer(string node) => peers.First(peer => peer.Node == node);
}
