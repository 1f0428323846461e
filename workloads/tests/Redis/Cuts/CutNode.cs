using System.Net;
using System.Net.Sockets;
using System.Text;
using Elastickv.Jepsen.Workloads.Redis;

namespace Elastickv.Jepsen.Workloads.Tests.Redis.Cuts;

/// <summary>
/// A node for one connection that it cuts where it is told. It answers whatever a client says to get acquainted; the write begins after the first GET. It knows, as no
/// client can, whether the write was executed: that is, whether its last command arrived whole.
/// </summary>
internal sealed class CutNode(Write write, bool isFollower, Cut cut) : IDisposable
{
    public const string Greeting = "GET";

    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly List<byte> _received = [];
    private bool _isGreeted;

    /// <summary>How much of the write has come, in bytes.</summary>
    private int _length;

    public bool HasExecuted { get; private set; }

    /// <summary>Opens the port. The task ends with the connection.</summary>
    public (IPEndPoint Address, Task Served) Start()
    {
        if (cut.Place == CutPlace.Refused)
        {
            // A port that is not kept could be given to another node, whose only connection this client would take.
            _listener.Server.Bind(_listener.LocalEndpoint);
            return ((IPEndPoint)_listener.Server.LocalEndPoint!, Task.CompletedTask);
        }

        _listener.Server.ReceiveBufferSize = 16 * 1024;
        _listener.Start();
        return ((IPEndPoint)_listener.LocalEndpoint, ServeAsync());
    }

    public void Dispose() => _listener.Dispose();

    private async Task ServeAsync()
    {
        using var connection = await _listener.AcceptSocketAsync();
        connection.NoDelay = true;
        if (cut.IsReset)
            connection.LingerState = new LingerOption(enable: true, seconds: 0);
        var buffer = new byte[64 * 1024];
        try
        {
            while (await connection.ReceiveAsync(buffer.AsMemory(0, Room(buffer.Length))) is > 0 and var count)
            {
                _received.AddRange(buffer.AsSpan(0, count));
                _length += _isGreeted ? count : 0;
                if (!await AnswerAsync(connection) || (cut.Place == CutPlace.InRequest && _length >= cut.Bytes))
                    return;
            }
        }
        catch (SocketException)
        {
            // The client was faster.
        }
    }

    /// <summary>No more than up to the cut may be taken: what was read may have been executed.</summary>
    private int Room(int most) => _isGreeted && cut.Place == CutPlace.InRequest ? Math.Min(most, cut.Bytes - _length) : most;

    /// <returns>False where the connection is to be cut.</returns>
    private async Task<bool> AnswerAsync(Socket connection)
    {
        while (RespReply.TryParse(_received.ToArray(), out var command, out var length))
        {
            _received.RemoveRange(0, length);
            var name = command.Items[0].Text!;
            if (!_isGreeted)
            {
                await SendAsync(connection, name == Greeting ? "$-1\r\n" : "+PONG\r\n");
                _isGreeted = name == Greeting;
                if (_isGreeted && cut.Place == CutPlace.WhileIdle)
                    return false;
            }
            else if (name != write.Name)
            {
                await SendAsync(connection, name == "MULTI" ? "+OK\r\n" : "+QUEUED\r\n");
            }
            else
            {
                HasExecuted = true;
                var reply = isFollower ? write.ThroughFollower : write.ByLeader;
                if (cut.Place == CutPlace.InReply)
                    await SendAsync(connection, reply[..(1 + (cut.Bytes % (reply.Length - 1)))]);
                return false;
            }
        }

        return true;
    }

    private static async Task SendAsync(Socket connection, string reply) => await connection.SendAsync(Encoding.ASCII.GetBytes(reply));
}
