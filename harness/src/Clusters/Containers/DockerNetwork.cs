namespace Elastickv.Jepsen.Harness.Clusters.Containers;

/// <summary>
/// Injects network faults between containers: packets are dropped at the receiver, and duplicated or delayed at the
/// sender. Client traffic is unaffected. Counters are updated when a link changes.
/// </summary>
internal sealed class DockerNetwork : INetwork
{
    private readonly Dictionary<string, NodeFilter> _filters;

    private DockerNetwork(IEnumerable<NodeFilter> filters, MachineAbilities abilities)
    {
        _filters = filters.ToDictionary(filter => filter.Node, StringComparer.Ordinal);
        Abilities = abilities;
    }

    public MachineAbilities Abilities { get; }

    public IReadOnlyList<LinkTraffic> Traffic =>
        [.. _filters.Values.SelectMany(filter => filter.Traffic).Select(link => Find(link.From).WithSenderCounts(link))];

    /// <summary>Sets up the filters of all nodes, and finds out what the kernel can do.</summary>
    public static async Task<DockerNetwork> CreateAsync(IReadOnlyList<Toolbox> toolboxes, CancellationToken cancellationToken)
    {
        // Nodes with a gateway have hosts of their own, whose kernels may differ.
        var probing = Task.WhenAll(toolboxes.Where((toolbox, index) => index == 0 || toolbox.Gateway is not null).Select(
            toolbox =>
                KernelFeatures.ProbeAsync(async script =>
                    (await toolbox.TryAsync(["sh", "-c", script], cancellationToken)).ExitCode == 0)));
        var filters = toolboxes.Select(own => new NodeFilter(own, [.. toolboxes.Where(peer => peer != own).Select(peer => new FilterPeer(peer.Node, peer.Address, own.Gateway))])).ToList();
        await Task.WhenAll([probing, .. filters.Select(filter => filter.SetUpAsync(cancellationToken))]);
        return new DockerNetwork(filters, (await probing).Aggregate((all, host) => all with
        {
            Delays = all.Delays && host.Delays,
            ResetObstacle = all.ResetObstacle ?? host.ResetObstacle,
            DuplicationObstacle = all.DuplicationObstacle ?? host.DuplicationObstacle,
        }));
    }

    public Task CutAsync(string from, string to, CancellationToken cancellationToken) =>
        Find(to).ChangeInboundAsync(Find(from).Node, faults => faults with { Cut = true }, cancellationToken);

    public Task LoseAsync(string from, string to, double share, CancellationToken cancellationToken) =>
        Find(to).ChangeInboundAsync(Find(from).Node, faults => faults with { Lost = Checked(share) }, cancellationToken);

    public Task DuplicateAsync(string from, string to, double share, CancellationToken cancellationToken) =>
        Find(from).ChangeOutboundAsync(Find(to).Node, faults => faults with { Doubled = Checked(share) }, cancellationToken);

    public Task SlowAsync(string from, string to, TimeSpan delay, long bytesPerSecond, CancellationToken cancellationToken) =>
        delay > TimeSpan.Zero && !Abilities.Delays
            ? throw new NotSupportedException("the kernel has no netem: packets cannot be delayed")
            : Find(from).ChangeOutboundAsync(Find(to).Node, faults => faults with { Delay = delay, BytesPerSecond = bytesPerSecond }, cancellationToken);

    /// <summary>Resets the connections between two nodes at both ends, since a partition may drop the RST.</summary>
    public Task ResetAsync(string from, string to, CancellationToken cancellationToken) => Task.WhenAll(
        Find(from).ResetAsync(Find(to).Node, cancellationToken),
        Find(to).ResetAsync(Find(from).Node, cancellationToken));

    public Task SetIsolatedAsync(string node, bool isIsolated, CancellationToken cancellationToken) =>
        Find(node).SetIsolatedAsync(isIsolated, cancellationToken);

    public Task SetAsync(string from, string to, LinkCondition condition, CancellationToken cancellationToken)
    {
        var arriving = new LinkFaults { Cut = condition.IsCut, Lost = condition.Lost };
        var leaving = new LinkFaults
        {
            Doubled = condition.Duplicated,
            Delay = condition.Delay,
            BytesPerSecond = condition.BytesPerSecond,
        };
        return Task.WhenAll(
            Find(from).ChangeOutboundAsync(Find(to).Node, _ => leaving, cancellationToken),
            Find(to).ChangeInboundAsync(Find(from).Node, _ => arriving, cancellationToken));
    }

    public Task HealAsync(string from, string to, CancellationToken cancellationToken) => Task.WhenAll(
        Find(from).ChangeOutboundAsync(Find(to).Node, _ => LinkFaults.None, cancellationToken),
        Find(to).ChangeInboundAsync(Find(from).Node, _ => LinkFaults.None, cancellationToken));

    public Task HealAllAsync(CancellationToken cancellationToken) =>
        Task.WhenAll(_filters.Values.Select(filter => filter.HealAsync(cancellationToken)));

    private NodeFilter Find(string node) => _filters.TryGetValue(node, out var filter) ? filter : throw new ArgumentException($"there is no node {node}");

    private static double Checked(double share) =>
        share is > 0 and < 1 ? share : throw new ArgumentOutOfRangeException(nameof(share), share, "must be above 0 and below 1");
}
