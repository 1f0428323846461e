using System.Net;
using System.Net.Sockets;

namespace Elastickv.Jepsen.Harness.Tests;

/// <summary>
/// A loopback port for a server that a test starts. It stays bound, so that the system gives it to no other test while
/// the server starts. The server can listen on it because both set SO_REUSEADDR. Without a server, it refuses
/// connections.
/// </summary>
internal sealed class ServerPort : IDisposable
{
    private readonly Socket _socket = new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);

    public ServerPort() => _socket.Bind(new IPEndPoint(IPAddress.Loopback, 0));

    public IPEndPoint Address => (IPEndPoint)_socket.LocalEndPoint!;

    public void Dispose() => _socket.Dispose();
}
