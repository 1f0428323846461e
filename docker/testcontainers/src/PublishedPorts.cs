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

    /// <summary>Binds a container's published ports to loopback if no remote access is needed.</summary>
    public void Restrict(CreateContainerParameters container)
    {
        if (!AreOnLoopback || container.HostConfig?.PortBindings is not { } bindings)
            return;
        foreach (var binding in bindings.Values.SelectMany(port => port))
            binding.HostIP = Loopback;
    }
}
