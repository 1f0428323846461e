using System.Net;

namespace Testcontainers.Elastickv;

/// <summary>
/// Lets a node listen on its Docker host's address without host networking, by adding that address inside its namespace
/// and redirecting forwarded traffic to it with DNAT.
/// </summary>
internal static class HostAddress
{
    /// <summary>Returns the network setup script that the toolbox container must run at each start.</summary>
    /// <param name="container">The address that the host forwards to.</param>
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
