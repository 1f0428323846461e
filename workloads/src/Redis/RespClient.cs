using System.Buffers;
using System.Collections.Immutable;
using System.Net;
using System.Net.Sockets;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Workloads.Redis;

/// <summary>
/// A minimal RESP client on one socket, without retries. After a disconnect, timeout or protocol error it stays
/// unusable (<see cref="IsLost"/>).
/// </summary>
internal sealed class RespClient(IPEndPoint server, TimeProvider time) : IRedisClient
{
    private readonly ArrayBufferWriter<byte> _output = new(1024);
    private Socket? _socket;
    private byte[] _input = new byte[4096];
    private int _received;

    public IPEndPoint Server { get; } = server;

    public bool IsLost { get; private set; }

    /// <summary>A Unix socket to connect to instead of <see cref="Server"/>, or null.</summary>
    internal UnixDomainSocketEndPoint? UnixSocket { get; init; }

    public Task<RespExchange> ExchangeAsync(RespCommand command, TimeSpan limit, CancellationToken cancellationToken) =>
        ExchangeAsync([command], limit, cancellationToken);

    public Task<RespExchange> TransactAsync(IReadOnlyList<RespCommand> commands, TimeSpan limit, CancellationToken cancellationToken) =>
        ExchangeAsync([RespCommand.Of("MULTI"), .. commands, RespCommand.Of("EXEC")], limit, cancellationToken);

    /// <summary>
    /// Pipelines the commands and reads their replies within <paramref name="limit"/>, connecting first if necessary.
    /// Cancellation is treated as a timeout and does not throw.
    /// </summary>
    public async Task<RespExchange> ExchangeAsync(IReadOnlyList<RespCommand> commands, TimeSpan limit, CancellationToken cancellationToken)
    {
        ArgumentOutOfRangeException.ThrowIfZero(commands.Count);
        using var deadline = new CancellationTokenSource(limit, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, cancellationToken);
        if (await ConnectAsync(either.Token) is { } notConnected)
            return RespExchange.NotSent.Unconnected(notConnected, either.IsCancellationRequested);
        Encode(commands);
        if (TrySendFirst(out var sent) is { } notSent)
            return notSent;
        try
        {
            await SendRestAsync(sent, either.Token);
            return new RespExchange.Answered(await ReceiveAsync(commands.Count, allowsMore: false, either.Token));
        }
        catch (Exception e) when (IsNetwork(e))
        {
            return new RespExchange.NoAnswer(MarkLost(Describe(e))) { Failure = Classify(e) };
        }
    }

    public ValueTask DisposeAsync()
    {
        _socket?.Dispose();
        return ValueTask.CompletedTask;
    }

    /// <summary>Sends nothing, and reads the next message that the server pushes.</summary>
    internal async Task<RespExchange> ReceivePushAsync(TimeSpan timeout, CancellationToken cancellationToken)
    {
        using var deadline = new CancellationTokenSource(timeout, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, cancellationToken);
        if (_socket is null || IsLost)
            return new RespExchange.NotSent("no connection");
        try
        {
            return new RespExchange.Answered(await ReceiveAsync(1, allowsMore: true, either.Token));
        }
        catch (Exception e) when (IsNetwork(e))
        {
            return new RespExchange.NoAnswer(MarkLost(Describe(e)));
        }
    }

    /// <summary>Connects if necessary. Returns an error message, or null on success.</summary>
    private async Task<string?> ConnectAsync(CancellationToken cancellationToken)
    {
        if (IsLost)
            return "connection lost earlier";
        if (_socket is not null)
            return cancellationToken.IsCancellationRequested ? "timeout before sending" : null;
        var socket = UnixSocket is null
            ? new Socket(Server.AddressFamily, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true }
            : new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        try
        {
            await socket.ConnectAsync((EndPoint?)UnixSocket ?? Server, cancellationToken);
            socket.Blocking = false;
            _socket = socket;
            return null;
        }
        catch (Exception e) when (IsNetwork(e))
        {
            socket.Dispose();
            return $"connect: {Describe(e)}";
        }
    }

    private void Encode(IReadOnlyList<RespCommand> commands)
    {
        _output.ResetWrittenCount();
        foreach (var command in commands)
            command.WriteTo(_output);
    }

    /// <summary>
    /// Sends the first bytes synchronously, after checking that the server has not closed the connection. Returns a
    /// failure only if nothing was sent.
    /// </summary>
    private RespExchange.NotSent? TrySendFirst(out int sent)
    {
        sent = 0;
        try
        {
            if (_socket!.Poll(0, SelectMode.SelectRead))
                return new(MarkLost("connection closed by the server while idle")) { Failure = Failure.ClosedWhileIdle };
        }
        catch (SocketException e)
        {
            return new(MarkLost(Describe(e)));
        }
        sent = _socket.Send(_output.WrittenSpan, SocketFlags.None, out var error);
        return error is SocketError.Success or SocketError.WouldBlock ? null : new(MarkLost($"{error}"));
    }

    private async Task SendRestAsync(int sent, CancellationToken cancellationToken)
    {
        while (sent < _output.WrittenCount)
            sent += await _socket!.SendAsync(_output.WrittenMemory[sent..], cancellationToken);
    }

    private async Task<ImmutableArray<RespReply>> ReceiveAsync(
        int count, bool allowsMore, CancellationToken cancellationToken)
    {
        var replies = ImmutableArray.CreateBuilder<RespReply>(count);
        while (true)
        {
            Parse(replies, count);
            if (replies.Count == count)
                break;
            MakeRoom();
            var read = await _socket!.ReceiveAsync(_input.AsMemory(_received), cancellationToken);
            if (read == 0)
                throw new IOException("connection closed by the server");
            _received += read;
        }
        return _received == 0 || allowsMore
            ? replies.MoveToImmutable()
            : throw new RespProtocolException("more replies than commands");
    }

    private void Parse(ImmutableArray<RespReply>.Builder replies, int count)
    {
        var reader = new RespReader(_input.AsSpan(0, _received));
        while (replies.Count < count && reader.TryRead() is { } reply)
            replies.Add(reply);
        _input.AsSpan(reader.Consumed, _received - reader.Consumed).CopyTo(_input);
        _received -= reader.Consumed;
    }

    private void MakeRoom()
    {
        if (_received < _input.Length)
            return;
        if (_input.Length > RespReader.MaxBulk * 2)
            throw new RespProtocolException("a reply is too long");
        Array.Resize(ref _input, _input.Length * 2);
    }

    private string MarkLost(string reason)
    {
        IsLost = true;
        _socket?.Dispose();
        return reason;
    }

    private static bool IsNetwork(Exception e) => e is SocketException or IOException or OperationCanceledException or RespProtocolException;

    private static string Describe(Exception e) => e switch
    {
        OperationCanceledException => "timeout",
        SocketException socket => $"{socket.SocketErrorCode}",
        RespProtocolException => $"malformed reply: {e.Message}",
        _ => e.Message,
    };

    private static Failure Classify(Exception e) => e switch
    {
        OperationCanceledException => Failure.TimedOut,
        RespProtocolException => Failure.WrongReply,
        _ => Failure.Lost,
    };
}
