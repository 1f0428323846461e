using System.Buffers.Binary;
using System.Net.Sockets;
using System.Runtime.InteropServices;
using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Harness.Clusters.Links;

/// <summary>Splits what a node sends on one connection into frames, and applies the port's hold to each.</summary>
/// <remarks>
/// It knows HTTP/2 and the reference node's Raft stream, and passes any other protocol. Only DATA frames are delayed,
/// since reordering headers would corrupt their compression. No byte is altered.
/// </remarks>
/// <param name="findHold">Returns the port's present hold.</param>
/// <param name="send">Writes to the receiving node.</param>
internal sealed class MessageFilter(
    Func<MessageHold?> findHold, Func<ReadOnlyMemory<byte>, CancellationToken, ValueTask> send)
{
    private const int MagicSize = 4, Http2Preface = 24, Http2Header = 9, ReferenceHello = 25, ReferenceHeader = 4;

    private readonly AsyncLock _sending = new();
    private readonly List<byte> _unread = [];
    private readonly Queue<byte[]> _held = new();

    /// <summary>The stream of a request that is held. Its end must not overtake it.</summary>
    private readonly HashSet<uint> _heldStreams = [];

    private Protocol? _protocol;
    private Task _released = Task.CompletedTask;
    private volatile Task _replies = Task.CompletedTask;

    private enum Protocol
    {
        Http2,
        Reference,
        Other,
    }

    /// <summary>Completes once the bytes that come back on this connection may pass.</summary>
    public Task Replies => _replies;

    public async ValueTask ForwardAsync(ReadOnlyMemory<byte> bytes, CancellationToken stop)
    {
        using var turn = await _sending.TakeAsync(stop);
        await SendReleasedAsync(stop);
        _unread.AddRange(bytes.Span);
        for (var isFirst = _protocol is null; TakeFrame() is { } frame; isFirst = false)
        {
            if (isFirst || !Holds(frame, stop))
                await send(frame, stop);
        }
    }

    /// <summary>Removes the next whole frame, or the greeting, from the unread bytes. Null if there is none.</summary>
    private byte[]? TakeFrame()
    {
        var unread = CollectionsMarshal.AsSpan(_unread);
        if (unread.Length < (_protocol == Protocol.Other ? 1 : MagicSize))
            return null;
        var (protocol, size) = _protocol switch
        {
            Protocol.Http2 => (Protocol.Http2, Http2Header + (BinaryPrimitives.ReadUInt32BigEndian(unread) >> 8)),
            Protocol.Reference =>
                (Protocol.Reference, ReferenceHeader + (long)BinaryPrimitives.ReadUInt32BigEndian(unread)),
            null when unread.StartsWith("PRI "u8) => (Protocol.Http2, Http2Preface),
            null when unread.StartsWith(Magics.ReferenceHello) => (Protocol.Reference, ReferenceHello),
            _ => (Protocol.Other, unread.Length),
        };
        if (unread.Length < size)
            return null;
        var frame = unread[..(int)size].ToArray();
        _unread.RemoveRange(0, frame.Length);
        _protocol = protocol;
        return frame;
    }

    private bool Holds(byte[] frame, CancellationToken stop)
    {
        var isData = _protocol == Protocol.Http2 && frame[3] == 0;
        if (findHold() is not { Released.IsCompleted: false } hold || !(isData || _protocol == Protocol.Reference))
            return false;
        var stream = isData ? BinaryPrimitives.ReadUInt32BigEndian(frame.AsSpan(5)) : 0;
        var message = isData
            ? PeerMessage.ParseGrpc(frame.AsSpan(Http2Header))
            : PeerMessage.ParseReference(frame.AsSpan(ReferenceHeader));
        if (!_heldStreams.Contains(stream) && (message is null || !hold.Catches(message)))
            return false;
        if (hold.HoldsReply)
        {
            _replies = hold.Released;
            return false;
        }

        if (message is PeerMessage.Request)
            _heldStreams.Add(stream);
        _held.Enqueue(frame);
        if (_released != hold.Released)
            _ = SendAfterAsync(_released = hold.Released, stop);
        return true;
    }

    private async Task SendAfterAsync(Task released, CancellationToken stop)
    {
        try
        {
            await released.WaitAsync(stop);
            using var turn = await _sending.TakeAsync(stop);
            await SendReleasedAsync(stop);
        }
        catch (Exception error) when (error is SocketException or ObjectDisposedException or OperationCanceledException)
        {
            // The connection has ended meanwhile, and its messages are lost.
        }
    }

    private async ValueTask SendReleasedAsync(CancellationToken stop)
    {
        if (!_released.IsCompleted)
            return;
        _heldStreams.Clear();
        while (_held.TryDequeue(out var frame))
            await send(frame, stop);
    }
}
