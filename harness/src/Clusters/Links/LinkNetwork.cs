using System.Net;
using System.Net.Sockets;

namespace Elastickv.Jepsen.Harness.Clusters.Links;

/// <summary>
/// Injects network faults between local nodes through in-process TCP proxies. Each ordered pair of nodes has its own
/// listeners, because loopback connections share a source address. Joining nodes use <see cref="OpenShared"/> instead.
/// </summary>
internal sealed class LinkNetwork : INetwork, IAsyncDisposable
{
    private readonly Dictionary<(string From, string To), Link> _links;
    private readonly Dictionary<IPEndPoint, Link> _ports = [];
    private readonly List<LinkListener> _listeners = [];
    private readonly TimeProvider _time;

    public LinkNetwork(IReadOnlyCollection<string> nodes, TimeProvider time)
    {
        _time = time;
        var pairs = from a in nodes from b in nodes where a != b select (a, b);
        _links = pairs.ToDictionary(pair => pair, pair => new Link(pair.a, pair.b, time));
    }

    public IReadOnlyList<LinkTraffic> Traffic => [.. _links.Values.Select(link => link.Traffic)];

    /// <summary>
    /// Opens a loopback proxy through which <paramref name="from"/> reaches <paramref name="target"/>, a port of
    /// <paramref name="to"/>.
    /// </summary>
    public IPEndPoint Open(string from, string to, IPEndPoint target)
    {
        var links = Task.FromResult<(Link, Link)?>((Find(from, to), Find(to, from)));
        return Listen(target, _ => links);
    }

    /// <summary>
    /// Opens a proxy through which all nodes reach <paramref name="target"/>, a port of <paramref name="to"/>. Each
    /// connection is subject to its source node's link faults. Connections from unknown sources are closed, so nothing
    /// bypasses a partition.
    /// </summary>
    /// <param name="findOpener">Returns the id of the node that owns the other end of an accepted socket.</param>
    internal IPEndPoint OpenShared(string to, IPEndPoint target, Func<Socket, Task<string?>> findOpener)
    {
        var loop = new Link(to, to, _time);
        return Listen(target, async socket => await findOpener(socket) switch
        {
            null => null,
            var opener when opener == to => (loop, loop),
            var opener => (Find(opener, to), Find(to, opener)),
        });
    }

    public Task SetIsolatedAsync(string node, bool isIsolated, CancellationToken cancellationToken)
    {
        foreach (var (_, link) in _links.Where(link => link.Key.From == node || link.Key.To == node))
            link.Change(state => state with { Isolations = state.Isolations + (isIsolated ? 1 : -1) });
        return Task.CompletedTask;
    }

    public Task CutAsync(string from, string to, CancellationToken cancellationToken) =>
        ChangeAsync(from, to, state => state with { Cut = true });

    public Task SlowAsync(string from, string to, TimeSpan delay, long bytesPerSecond, CancellationToken cancellationToken) =>
        ChangeAsync(from, to, state => state with { Delay = delay, BytesPerSecond = bytesPerSecond });

    public long DelayPort(IPEndPoint port, TimeSpan delay)
    {
        _ports[port].Change(state => state with { Delay = delay });
        return _ports[port].TakeDelayed();
    }

    /// <summary>Applies a hold to the messages that peers send to these ports.</summary>
    internal void Hold(IEnumerable<IPEndPoint> ports, MessageHold hold)
    {
        foreach (var target in ports)
            _ports[target].Hold = hold;
    }

    public Task LoseAsync(string from, string to, double share, CancellationToken cancellationToken) =>
        throw new NotSupportedException("the process driver cannot drop packets");

    public Task DuplicateAsync(string from, string to, double share, CancellationToken cancellationToken) =>
        throw new NotSupportedException("the process driver cannot duplicate packets");

    public Task ResetAsync(string from, string to, CancellationToken cancellationToken)
    {
        var (forward, back) = (Find(from, to), Find(to, from));
        foreach (var listener in _listeners)
        {
            listener.ResetConnections(forward);
            listener.ResetConnections(back);
        }
        return Task.CompletedTask;
    }

    public Task SetAsync(string from, string to, LinkCondition condition, CancellationToken cancellationToken) =>
        ChangeAsync(
            from,
            to,
            state => state with { Cut = condition.IsCut, Delay = condition.Delay, BytesPerSecond = condition.BytesPerSecond });

    public Task HealAsync(string from, string to, CancellationToken cancellationToken) =>
        ChangeAsync(from, to, state => state.Heal());

    public Task HealAllAsync(CancellationToken cancellationToken)
    {
        foreach (var link in _links.Values.Concat(_ports.Values))
            link.Change(state => state.Heal());
        return Task.CompletedTask;
    }

    public async ValueTask DisposeAsync()
    {
        await Task.WhenAll(_listeners.Select(listener => listener.DisposeAsync().AsTask()));
        _listeners.Clear();
    }

    private IPEndPoint Listen(IPEndPoint target, Func<Socket, Task<(Link Forward, Link Back)?>> route)
    {
        _ports.TryAdd(target, new Link("", "", _time));
        var listener = new LinkListener(target, _ports[target], route);
        _listeners.Add(listener);
        return listener.Address;
    }

    private Task ChangeAsync(string from, string to, Func<LinkState, LinkState> change)
    {
        Find(from, to).Change(change);
        return Task.CompletedTask;
    }

    private Link Find(string from, string to) =>
        _links.TryGetValue((from, to), out var link) ? link : throw new ArgumentException($"no link from {from} to {to}");
}
