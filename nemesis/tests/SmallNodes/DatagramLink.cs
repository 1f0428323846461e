using System.Net;
using System.Net.Sockets;
using System.Text;

namespace Elastickv.Jepsen.Nemesis.Tests.SmallNodes;

/// <summary>How <see cref="SmallNode"/>s ask their leader where packets are lost or doubled: one datagram is a question, another its answer.</summary>
internal sealed class DatagramLink(Flaw flaw, IPEndPoint leader) : IDisposable
{
    /// <summary>More writes in flight could overflow a slow leader's socket, and be lost without a fault.</summary>
    private const int Window = 8;

    private readonly SemaphoreSlim _window = new(Window);
    private readonly SemaphoreSlim _turn = new(1);
    private readonly UdpClient _shared = Open(leader);

    /// <summary>Answers all that comes. What comes twice is done once, and told twice: a write that is done again later would undo those between.</summary>
    public static async Task ServeAsync(IPEndPoint port, Func<string, string> answer)
    {
        using var socket = new UdpClient(port);
        var answers = new Dictionary<string, string>(StringComparer.Ordinal);
        while (true)
        {
            var question = await socket.ReceiveAsync();
            var numbered = Encoding.ASCII.GetString(question.Buffer);
            if (!answers.TryGetValue(numbered, out var said))
                answers.Add(numbered, said = answer(numbered[(numbered.IndexOf(' ', StringComparison.Ordinal) + 1)..]));
            await socket.SendAsync(Encoding.ASCII.GetBytes(said), question.RemoteEndPoint);
        }
    }

    /// <exception cref="IOException">There is no answer.</exception>
    public async Task<string> AskAsync(string line)
    {
        if (flaw == Flaw.Unconfirmed && line.StartsWith("SET", StringComparison.Ordinal))
        {
            await _window.WaitAsync();
            _ = TellAsync(line);
            return "OK";
        }

        if (flaw != Flaw.Orderly)
        {
            // What comes to a socket of its own is the answer, or that answer again.
            using var own = Open(leader);
            return await AskAsync(own, line);
        }

        await _turn.WaitAsync();
        try
        {
            return await AskAsync(_shared, line);
        }
        finally
        {
            _turn.Release();
        }
    }

    public void Dispose()
    {
        _shared.Dispose();
        _turn.Dispose();
        _window.Dispose();
    }

    /// <summary>A new socket has room, so the datagram is sent before this method returns its task.</summary>
    private async Task TellAsync(string line)
    {
        using var own = Open(leader);
        await ((Task)AskAsync(own, line)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _window.Release();
    }

    private static async Task<string> AskAsync(UdpClient socket, string line)
    {
        await socket.SendAsync(Encoding.ASCII.GetBytes($"{Guid.NewGuid():N} {line}"));
        using var patience = new CancellationTokenSource(SmallNode.Patience);
        try
        {
            return Encoding.ASCII.GetString((await socket.ReceiveAsync(patience.Token)).Buffer);
        }
        catch (OperationCanceledException exception)
        {
            throw new IOException("no answer", exception);
        }
    }

    private static UdpClient Open(IPEndPoint leader)
    {
        var socket = new UdpClient(leader.AddressFamily);
        socket.Connect(leader);
        return socket;
    }
}
