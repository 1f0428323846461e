using System.Net;
using System.Net.Sockets;

namespace Elastickv.Jepsen.Harness.Clusters.Local;

/// <summary>
/// Reserves a loopback port for a node across restarts, by binding it without listening. A node that sets SO_REUSEADDR,
/// as Go and .NET do, can still listen on it, but the OS never assigns it as an ephemeral port.
/// </summary>
internal sealed class PortReservation : IDisposable
{
    private readonly Socket _socket = new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);

    /// <param name="port">0 for any free port.</param>
    /// <exception cref="ClusterException">The port is in use.</exception>
    public PortReservation(int port)
    {
        try
        {
            // The runtime sets SO_REUSEADDR, and only that, on every TCP socket it binds on Linux.
            _socket.Bind(new IPEndPoint(IPAddress.Loopback, port));
        }
        catch (SocketException e)
        {
            _socket.Dispose();
            throw new ClusterException($"port {port} on 127.0.0.1 is in use: choose another base port or stop what uses it", e);
        }
        Address = (IPEndPoint)_socket.LocalEndPoint!;
    }

    public IPEndPoint Address { get; }

    public void Dispose() => _socket.Dispose();
}
