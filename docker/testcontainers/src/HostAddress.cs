using System.Net;

namespace Testcontainers.Elastickv;

/// <summary>
/// Lets a node listen on the address of its Docker host, by which nodes on other hosts know it, without giving it the host's network: the address is the node's own
/// inside its namespace, and what the host forwards to the container is led there.
/// </summary>
internal static class HostAddress
{
    /// <summary>What the toolbox, which holds the node's network, must do whenever it starts.</summary>
    /// <param name="container">The address that the host forwards to.</param>
    /// <param name="host">The host's address.</param>
    public static string Script(IPAddress container, IPAddress host) =>
        $"ip address add {host}/32 dev lo && iptables -w -t nat -A PREROUTING -p tcp -d {container} -j DNAT --to-destination {host}";

    /// <exception cref="ElastickvException">The toolbox cannot do it.</exception>
    public static async Task TakeAsync(NodeContainer toolbox, string script)
    {
        var result = await toolbox.ExecAsync(["sh", "-c", script]);
        if (result.ExitCode != 0)
            throw new ElastickvException($"a node cannot use its host's address: {result.Stderr.Trim().ReplaceLineEndings("; ")}");
    }
}
