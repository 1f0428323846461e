using System.Buffers;
using System.Diagnostics;
using System.Threading.Channels;
using Elastickv.Node.Consensus;
using Elastickv.Node.Raft;

namespace Elastickv.Node.Transport.Peers;

/// <summary>
/// Sends batched Raft messages to one peer without blocking. Drops and reports messages when the queue is full or the
/// peer is unreachable.
/// </summary>
internal sealed class PeerSender : IAsyncDisposable
{
    private const int QueueLimit = 4096;

    /// <summary>Bytes gathered before a write.</summary>
    private const int WriteSize = 256 * 1024;

    private static readonly TimeSpan ShortestBackoff = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan LongestBackoff = TimeSpan.FromSeconds(1);

    /// <summary>
    /// How long a heartbeat may wait for a connection before it is dropped. A stale heartbeat's commit index would halt
    /// a peer that has since been removed and wiped.
    /// </summary>
    private static readonly TimeSpan HeartbeatWait = TimeSpan.FromMilliseconds(100);

    private readonly Channel<(Message Message, long QueuedAt)> _queue = Channel.CreateBounded<(Message, long)>(new BoundedChannelOptions(QueueLimit) { SingleReader = true });
    private readonly CancellationTokenSource _stop = new();
    private readonly string _address;
    private readonly PeerHello _hello;
    private readonly Action _unreachable;
    private readonly RaftCounters _counters;
    private readonly Task _run;

    private int _inWrite;

    /// <param name="unreachable">Called when messages were lost; must not block.</param>
    /// <param name="redial">Null to redial within a second.</param>
    public PeerSender(
        string address, PeerHello hello, Action unreachable, RaftCounters counters, RedialBackoff? redial = null)
    {
        (_address, _hello, _unreachable, _counters) = (address, hello, unreachable, counters);
        _run = Task.Run(() => RunAsync(redial));
    }

    public void Send(Message message)
    {
        if (_queue.Writer.TryWrite((message, Stopwatch.GetTimestamp())))
            return;
        _counters.CountDroppedMessages(1);
        _unreachable();
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _run;
        _stop.Dispose();
    }

    private async Task RunAsync(RedialBackoff? redial)
    {
        var backoff = ShortestBackoff;
        while (!_stop.IsCancellationRequested)
        {
            var dialled = Stopwatch.GetTimestamp();
            try
            {
                using var connection = await PeerConnection.OpenAsync(_address, _hello, _stop.Token);
                backoff = ShortestBackoff;
                await SendAllAsync(connection);
            }
            catch (IOException)
            {
                _counters.CountBrokenStream();
                _counters.CountDroppedMessages(DropQueued());
                _unreachable();
                var pause = redial is null
                    ? Task.Delay(backoff, _stop.Token)
                    : BackOffAsync(redial, redial.Next(Stopwatch.GetElapsedTime(dialled)));
                await pause.ContinueWith(_ => { }, TaskScheduler.Default);
                backoff = backoff * 2 < LongestBackoff ? backoff * 2 : LongestBackoff;
            }
            catch (OperationCanceledException) when (_stop.IsCancellationRequested)
            {
                return;
            }
        }
    }

    /// <summary>Waits out the redial backoff, dropping messages queued meanwhile.</summary>
    private async Task BackOffAsync(RedialBackoff redial, TimeSpan pause)
    {
        for (var start = Stopwatch.GetTimestamp(); redial.IsRetrying && Stopwatch.GetElapsedTime(start) < pause;)
        {
            await Task.Delay(ShortestBackoff, _stop.Token);
            redial.ResetIfRemoved();
            if (DropQueued() is > 0 and var dropped)
            {
                _counters.CountDroppedMessages(dropped);
                _unreachable();
            }
        }

        if (!redial.IsRetrying)
            await _queue.Reader.WaitToReadAsync(_stop.Token);
    }

    /// <summary>
    /// Sends queued messages while watching for the peer to close. Otherwise the first write to a dead idle stream
    /// would be lost silently, which between followers costs an election timeout.
    /// </summary>
    /// <exception cref="IOException">The stream ended.</exception>
    private async Task SendAllAsync(PeerConnection connection)
    {
        using var end = CancellationTokenSource.CreateLinkedTokenSource(_stop.Token);
        var watching = WatchAsync(connection, end);
        try
        {
            await SendAllAsync(connection, end.Token);
        }
        catch (OperationCanceledException e) when (!_stop.IsCancellationRequested)
        {
            throw new IOException("peer closed the stream", e);
        }
        finally
        {
            await end.CancelAsync();
            await watching;
        }
    }

    private async Task SendAllAsync(PeerConnection connection, CancellationToken end)
    {
        var buffer = new ArrayBufferWriter<byte>(WriteSize);
        var connectedAt = Stopwatch.GetTimestamp();
        while (await _queue.Reader.WaitToReadAsync(end))
        {
            while (buffer.WrittenCount < WriteSize && _queue.Reader.TryRead(out var queued))
            {
                if (queued.Message.Type == MessageType.Heartbeat && Stopwatch.GetElapsedTime(queued.QueuedAt, connectedAt) > HeartbeatWait)
                {
                    _counters.CountDroppedMessages(1);
                    continue;
                }

                MessageCodec.Write(queued.Message, buffer);
                _inWrite++;
            }

            await connection.WriteAsync(buffer.WrittenMemory, end);
            buffer.ResetWrittenCount();
            _inWrite = 0;
        }
    }

    private static async Task WatchAsync(PeerConnection connection, CancellationTokenSource end)
    {
        await connection.WaitForEndAsync(end.Token);
        await end.CancelAsync();
    }

    /// <returns>How many messages were lost with the stream.</returns>
    private int DropQueued()
    {
        var dropped = _inWrite;
        for (_inWrite = 0; _queue.Reader.TryRead(out _);)
            dropped++;
        return dropped;
    }
}
