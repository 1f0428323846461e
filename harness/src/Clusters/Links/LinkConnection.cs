using System.Net;
using System.Net.Sockets;

namespace Elastickv.Jepsen.Harness.Clusters.Links;

/// <summary>
/// A proxied TCP connection between two nodes. Each direction is subject to the faults of its own directed link.
/// </summary>
internal sealed class LinkConnection(Socket opener, IPEndPoint target, Link forward, Link back, Link port) : IDisposable
{
    /// <summary>Linux's TCP_INFO, whose first byte is the state of a connection.</summary>
    private const int TcpInfo = 11;
    private const byte Established = 1;

    private readonly CancellationTokenSource _end = new();
    private volatile bool _reset;

    /// <summary>The link from the connecting node to the accepting node.</summary>
    public Link Forward => forward;

    /// <summary>Runs until both directions are done, the connection is reset, or <paramref name="cancellationToken"/> ends it.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        using var either = CancellationTokenSource.CreateLinkedTokenSource(_end.Token, cancellationToken);
        using var accepter = new Socket(target.AddressFamily, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            if (await WaitForHandshakeAsync(either.Token))
            {
                await accepter.ConnectAsync(target, either.Token);
                var requests = new LinkPump(opener, accepter, forward, port);
                var replies = new LinkPump(accepter, opener, back, port);
                if (port.Hold is not null)
                    AddFilter(requests, replies);
                await Task.WhenAll(PumpAsync(requests, either.Token), PumpAsync(replies, either.Token));
            }
        }
        catch (SocketException)
        {
            // The target is not listening. Reset the client, as a direct connection would.
            _reset = true;
        }
        catch (OperationCanceledException)
        {
            // Reset by a fault, or the network is shut down.
        }
        if (_reset)
            Abort(accepter);
        Abort(opener, _reset);
    }

    /// <summary>Aborts the connection, sending RST to both nodes.</summary>
    public void Reset()
    {
        if (!_reset)
            forward.CountReset();
        _reset = true;
        try
        {
            _end.Cancel();
        }
        catch (ObjectDisposedException)
        {
            // The connection has just closed.
        }
    }

    public void Dispose() => _end.Dispose();

    /// <summary>
    /// Waits until both directions are open, as a TCP handshake requires. Returns false if the client gave up during a
    /// cut, since a real network would never have opened that connection.
    /// </summary>
    private async Task<bool> WaitForHandshakeAsync(CancellationToken cancellationToken)
    {
        var isHeld = forward.IsCut || back.IsCut;
        if (isHeld)
            (forward.IsCut ? forward : back).CountHeld();
        do
        {
            await forward.PassAsync(forward.Now, 0, cancellationToken);
            await back.PassAsync(back.Now, 0, cancellationToken);
        }
        while (forward.IsBlocked);
        return !isHeld || IsOpenerConnected();
    }

    /// <summary>
    /// Checks the client's TCP state. A read would not reveal a close until all buffered data was consumed.
    /// </summary>
    private bool IsOpenerConnected()
    {
        Span<byte> state = stackalloc byte[1];
        opener.GetRawSocketOption((int)SocketOptionLevel.Tcp, TcpInfo, state);
        return state[0] == Established;
    }

    private void AddFilter(LinkPump requests, LinkPump replies)
    {
        var filter = new MessageFilter(() => port.Hold, requests.SendAsync);
        requests.Filter = filter.ForwardAsync;
        replies.Filter = async (bytes, stop) =>
        {
            await filter.Replies.WaitAsync(stop);
            await replies.SendAsync(bytes, stop);
        };
    }

    private async Task PumpAsync(LinkPump pump, CancellationToken cancellationToken)
    {
        if (!await pump.RunAsync(cancellationToken))
            return;
        _reset = true;
        await _end.CancelAsync();
    }

    private static void Abort(Socket socket, bool reset = true)
    {
        using (socket)
        {
            if (reset)
                socket.LingerState = new LingerOption(true, 0);
        }
    }
}
