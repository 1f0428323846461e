using System.Globalization;
using System.Net;
using System.Net.Sockets;

namespace Elastickv.Jepsen.Harness.Clusters.Engine.Transport;

/// <summary>Opens connections to a Docker Engine over a Unix socket, TCP or SSH.</summary>
internal static class EngineDial
{
    /// <summary>
    /// TCP keep-alive idle time and interval in seconds, and probe count. They detect a dead host during long-running
    /// calls.
    /// </summary>
    private const int KeepAliveIdleSeconds = 5, KeepAliveIntervalSeconds = 2, KeepAliveProbes = 3;

    /// <exception cref="IOException">The socket file or <c>ssh</c> is missing.</exception>
    /// <exception cref="SocketException">The connection failed.</exception>
    public static async ValueTask<Stream> ConnectAsync(EngineAddress address, CancellationToken cancellationToken)
    {
        if (address.IsSsh)
            return CommandStream.Start("ssh", SshArguments(address));
        // .NET misleadingly reports a missing socket as "cannot assign requested address".
        if (address.Socket is { } file && !File.Exists(file))
            throw new FileNotFoundException("there is no such socket");
        EndPoint target = address.Socket is { } path ? new UnixDomainSocketEndPoint(path) : new DnsEndPoint(address.Host, address.Port);
        var socket = address.Socket is null
            ? new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true }
            : new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        try
        {
            await socket.ConnectAsync(target, cancellationToken);
            if (address.Socket is null)
                KeepAlive(socket);
            return new NetworkStream(socket, ownsSocket: true);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    private static void KeepAlive(Socket socket)
    {
        socket.SetSocketOption(SocketOptionLevel.Socket, SocketOptionName.KeepAlive, true);
        socket.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveTime, KeepAliveIdleSeconds);
        socket.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveInterval, KeepAliveIntervalSeconds);
        socket.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveRetryCount, KeepAliveProbes);
    }

    /// <summary>
    /// Builds the <c>ssh</c> arguments as the Docker CLI does, but in batch mode, since there are too many connections
    /// for password prompts.
    /// </summary>
    internal static IEnumerable<string> SshArguments(EngineAddress address)
    {
        string[] user = address.Endpoint.UserInfo.Length > 0 ? ["-l", address.Endpoint.UserInfo] : [];
        string[] port = address.Endpoint.Port > 0 ? ["-p", address.Endpoint.Port.ToString(CultureInfo.InvariantCulture)] : [];
        return ["-o", "BatchMode=yes", "-o", "ConnectTimeout=30", "-o", $"ServerAliveInterval={KeepAliveIdleSeconds}", "-T", .. user, .. port, "--", address.Host, "docker", "system", "dial-stdio"];
    }
}
