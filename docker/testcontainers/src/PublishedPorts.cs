using System.Net;
using Docker.DotNet.Models;

namespace Testcontainers.Elastickv;

/// <summary>Where the published ports of nodes are bound and reached. They have no authentication.</summary>
/// <param name="engine">The Docker Engine's address.</param>
/// <param name="hostOverride">Testcontainers' <c>TESTCONTAINERS_HOST_OVERRIDE</c> or <c>host.override</c>.</param>
internal sealed class PublishedPorts(Uri engine, string? hostOverride)
{
    private const string Loopback = "127.0.0.1";

    /// <summary>The name or address under which this process reaches them.</summary>
    public string Host => !string.IsNullOrWhiteSpace(hostOverride) ? hostOverride : IsLocalEngine ? Loopback : engine.Host;

    /// <summary>Whether they need not be reachable from any other machine.</summary>
    public bool AreOnLoopback => IsLocalEngine && (Host is Loopback or "localhost");

    /// <summary>An Engine behind a TCP port may be anywhere, even if that port is a local one.</summary>
    private bool IsLocalEngine => engine.IsFile || engine.Scheme is "unix" or "npipe";

    public IPAddress Resolve() => IPAddress.TryParse(Host, out var known)
        ? known
        : Dns.GetHostAddresses(Host).OrderBy(found => found.AddressFamily).First();

    /// <summary>Binds a container's published ports to loopback where that will do.</summary>
    public void Restrict(CreateContainerParameters container)
    {
        if (!AreOnLoopback || container.HostConfig?.PortBindings is not { } bindings)
            return;
        foreach (var binding in bindings.Values.SelectMany(port => port))
            binding.HostIP = Loopback;
    }
}
