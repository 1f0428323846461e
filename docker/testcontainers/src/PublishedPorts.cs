using System.Net;
using Docker.DotNet.Models;

namespace Testcontainers.Elastickv;

/// <summary>
/// Determines where the nodes' published ports are bound and reached. Prefers loopback, since they are unauthenticated.
/// </summary>
/// <param name="engine">The Docker Engine's address.</param>
/// <param name="hostOverride">Testcontainers' <c>TESTCONTAINERS_HOST_OVERRIDE</c> or <c>host.override</c>.</param>
internal sealed class PublishedPorts(Uri engine, string? hostOverride)
{
    private const string Loopback = "127.0.0.1";

    /// <summary>The host at which this process reaches the published ports.</summary>
    public string Host => !string.IsNullOrWhiteSpace(hostOverride) ? hostOverride : IsLocalEngine ? Loopback : engine.Host;

    /// <summary>Whether the published ports can be restricted to loopback.</summary>
    public bool AreOnLoopback => IsLocalEngine && (Host is Loopback or "localhost");

    /// <summary>
    /// Whether the Engine uses a local socket or pipe. A TCP endpoint may be remote even on localhost.
    /// </summary>
    private bool IsLocalEngine => engine.IsFile || engine.Scheme is "unix" or "npipe";

    public IPAddress Resolve() => IPAddress.TryParse(Host, out var known)
        ? known
        : Dns.GetHostAddresses(Host).OrderBy(found => found.AddressFamily).First();

    /// <summary>Refuses a cluster whose ports would open on all interfaces, unless it allows that.</summary>
    /// <param name="isReachable">Whether this process reaches the containers without published ports.</param>
    public void Check(ClusterConfiguration cluster, bool isReachable)
    {
        var isPublished = cluster.BasePort is not null || !isReachable;
        if (cluster.OpensPorts || (cluster.OnlyNode is null && (AreOnLoopback || !isPublished)))
            return;
        throw new ElastickvException(
            $"the nodes' ports have no authentication, and would open on all interfaces of {Host}: "
            + $"allow that with {nameof(ElastickvClusterBuilder.WithOpenPorts)}, or use a local Engine")
        {
            NeedsOpenPorts = true,
        };
    }

    /// <summary>Binds a container's published ports to loopback if no remote access is needed.</summary>
    public void Restrict(CreateContainerParameters container)
    {
        if (!AreOnLoopback || container.HostConfig?.PortBindings is not { } bindings)
            return;
        foreach (var binding in bindings.Values.SelectMany(port => port))
            binding.HostIP = Loopback;
    }
}
