using System.Net;
using System.Net.Sockets;
using System.Runtime.CompilerServices;
using System.Text;
using System.Threading.Channels;
using Elastickv.Node.Codecs;
using Elastickv.Node.Consensus;
using Elastickv.Node.Redis.Commands;
using Elastickv.Node.Redis.Protocol;
using Elastickv.Node.Redis.PubSub;
using Elastickv.Node.Redis.Requests;
using Elastickv.Node.Redis.Routing;

namespace Elastickv.Node.Redis.Sessions;

/// <summary>
/// Serves one Redis connection sequentially, on a single task. Flushes replies when the input is drained or the output
/// grows large.
/// </summary>
internal sealed class Session : IDisposable
{
    private const int FlushBytes = 64 * 1024;

    private readonly Socket _socket;
    private readonly SessionServices _services;
    private readonly InputBuffer _input;
    private readonly RespRequestParser _parser;
    private readonly RespWriter _output;
    private readonly TransactionQueue _transaction;
    private readonly ConnectionCommands _connection;
    private readonly FenceWaiter _fence = new();

    /// <summary>Whether a completed read fence already covers all buffered requests.</summary>
    private bool _isFenced;

    private bool _isClosing;

    /// <summary>The subscriber-mode handler; null before the first SUBSCRIBE.</summary>
    private SubscriberCommands? _subscriber;

    public Session(Socket socket, SessionServices services, long id)
    {
        RespLimits limits = services.Options.Limits;
        _socket = socket;
        _services = services;
        _input = new InputBuffer(limits.MaxRequestBytes);
        _parser = new RespRequestParser(limits);
        _output = new RespWriter(limits.MaxReplyBytes);
        _transaction = new TransactionQueue(limits);
        _connection = new ConnectionCommands(services.Info, services.Dialect, id);
        Address = AddressOf(socket);
    }

    public IPAddress? Address { get; }

    public static IPAddress? AddressOf(Socket socket) => (socket.RemoteEndPoint as IPEndPoint)?.Address;

    /// <summary>Serves until the client leaves, breaks the protocol or the socket is closed.</summary>
    public async Task RunAsync()
    {
        try
        {
            while (!_isClosing && await ReceiveAsync())
            {
                await ServeInputAsync();
                await FlushAsync();
            }
        }
        catch (RespProtocolException e)
        {
            _output.Error("ERR Protocol error: " + e.Message);
            await FlushAsync();
        }
        finally
        {
            if (_subscriber is not null)
                _services.Options.Seams.AfterSubscriberLeft();
        }
    }

    /// <summary>Closes the socket without cancelling the request in progress.</summary>
    public void Close() => _socket.Dispose();

    public void Dispose()
    {
        _subscriber?.Dispose();
        _socket.Dispose();
        _input.Dispose();
        _output.Dispose();
    }

    [AsyncMethodBuilder(typeof(PoolingAsyncValueTaskMethodBuilder<>))]
    private async ValueTask<bool> ReceiveAsync()
    {
        if (_subscriber is not null && !await PushMessagesAsync(_subscriber.Subscriber.Messages))
            return false;

        int received = await _socket.ReceiveAsync(_input.GetFreeSpace(), SocketFlags.None);
        _input.Received(received);
        _isFenced = false;
        return received > 0;
    }

    /// <summary>Sends published messages until the client sends something.</summary>
    /// <returns>Whether the connection goes on; it ends if the client has missed messages.</returns>
    private async Task<bool> PushMessagesAsync(ChannelReader<byte[]> messages)
    {
        using var stop = new CancellationTokenSource();
        Task input = _socket.ReceiveAsync(Memory<byte>.Empty, SocketFlags.None).AsTask();
        while (true)
        {
            Task<bool> published = messages.WaitToReadAsync(stop.Token).AsTask();
            if (await Task.WhenAny(published, input) == input)
                break;

            if (!await published)
                return false;

            while (messages.TryRead(out byte[]? message))
            {
                _output.Raw(message);
                await FlushAsync();
            }
        }

        await stop.CancelAsync();
        await input;
        return true;
    }

    [AsyncMethodBuilder(typeof(PoolingAsyncValueTaskMethodBuilder))]
    private async ValueTask ServeInputAsync()
    {
        while (!_isClosing && _parser.TryParse(_input.Unread, out int consumed))
        {
            if (_parser.Request.Count > 0)
                await ServeAndCountAsync(_parser.Request);
            _input.Consume(consumed);
            if (_output.Length >= FlushBytes)
                await FlushAsync();
        }
    }

    [AsyncMethodBuilder(typeof(PoolingAsyncValueTaskMethodBuilder))]
    private async ValueTask FlushAsync()
    {
        ReadOnlyMemory<byte> rest = _output.Written;
        while (!rest.IsEmpty)
            rest = rest[await _socket.SendAsync(rest, SocketFlags.None)..];
        _output.Clear();
    }

    [AsyncMethodBuilder(typeof(PoolingAsyncValueTaskMethodBuilder))]
    private async ValueTask ServeAndCountAsync(Arguments request)
    {
        long begun = _services.Metrics.Begin();
        int start = _output.Length;
        CommandSpec? spec = _subscriber is null ? _services.Dialect.Find(request[0]) : null;
        await (spec is null ? ServeUnkeyedAsync(request) : ServeAsync(spec, request));
        bool isError = _output.Length > start && _output.Written.Span[start] == (byte)'-';
        if (isError && !_connection.IsPeer && Drift.Current.Errors != 0)
        {
            string error = Encoding.UTF8.GetString(_output.Written.Span[(start + 1)..^2]);
            _output.Truncate(start);
            _output.Error(DriftedErrors.Reword(error, hasCode: true));
        }

        if (spec is not null)
            _services.Metrics.Count(spec, begun, isError);
        else if (isError)
            _services.Metrics.CountOtherError();
    }

    private ValueTask ServeAsync(CommandSpec spec, Arguments request)
    {
        if (_services.Dialect.FindArityError(spec, request.Count) is { } error)
            Refuse(error);
        else if (_transaction.IsOpen)
            Enqueue(request);
        else
            return RunAsync(spec, request);
        return ValueTask.CompletedTask;
    }

    private ValueTask RunAsync(CommandSpec spec, Arguments request)
    {
        if (BlockingCommands.Serves(spec) && !_connection.IsPeer)
            return WaitAsync(spec, request);

        return spec.Read is not null && _services.Consensus.Status.IsLeader && _services.Options.Shards is null
            ? ReadHereAsync(spec, request)
            : RouteAsync([request], isMulti: false, spec.Read is null ? null : spec);
    }

    [AsyncMethodBuilder(typeof(PoolingAsyncValueTaskMethodBuilder))]
    private async ValueTask ReadHereAsync(CommandSpec read, Arguments request)
    {
        if (!_isFenced && !await TryFenceAsync())
        {
            await RouteAsync([request], isMulti: false, read);
        }
        else if (!_services.Dialect.IsHeavy(read))
        {
            _services.Local.Read(read, request, _output);
        }
        else if (_services.Router.Slots.TryTake())
        {
            _services.Local.Read(read, request, _output);
            _services.Router.Slots.Release();
        }
        else
        {
            _output.Error(ErrorReplies.Busy);
        }
    }

    [AsyncMethodBuilder(typeof(PoolingAsyncValueTaskMethodBuilder<>))]
    private async ValueTask<bool> TryFenceAsync()
    {
        try
        {
            await _services.Local.FenceAsync(_fence);
            _isFenced = true;
        }
        catch (Exception e) when (e is NotLeaderException or OperationCanceledException)
        {
            _isFenced = false;
        }

        return _isFenced;
    }

    private ValueTask RouteAsync(IReadOnlyList<Arguments> commands, bool isMulti, CommandSpec? read) => AnswerAsync(
        _services.Router.RouteAsync(new RoutedRequest(commands, isMulti, read, _connection.IsPeer) { Client = this }));

    private async ValueTask WaitAsync(CommandSpec spec, Arguments request)
    {
        await FlushAsync();
        await AnswerAsync(_services.Blocking.ServeAsync(
            spec, request, this, isGone: () => _socket.Poll(0, SelectMode.SelectRead) && _socket.Available == 0));
    }

    private async ValueTask AnswerAsync(Task<RouteOutcome> routed)
    {
        _isFenced = false;
        RouteOutcome outcome = await routed;
        if (outcome.Error is not null)
            _output.Error(outcome.Error);
        else
            _output.Raw(outcome.Reply.Span);
    }

    private ValueTask ServeUnkeyedAsync(Arguments request)
    {
        if (request.Is(0, "QUIT"u8))
            Quit();
        else if (_subscriber is not null)
            _subscriber.Answer(request, _output);
        else if (request.Is(0, "MULTI"u8))
            Begin();
        else if (request.Is(0, "EXEC"u8))
            return ExecuteAsync();
        else if (request.Is(0, "DISCARD"u8))
            Discard();
        else if (_transaction.IsOpen)
            EnqueueUnkeyed(request);
        else if (request.Is(0, "SUBSCRIBE"u8))
            Subscribe(request);
        else if (request.Is(0, "PUBLISH"u8))
            return PublishAsync(request);
        else if (_connection.IsPeer && _services.Options.Inner.Find(request[0]) is { } inner)
            return AnswerAsync(_services.Router.RouteAsync(RoutedRequest.ForInner(inner, request, isForwarded: true)));
        else if (!_connection.TryAnswer(request, _output))
            RefuseUnknown(request[0]);
        return ValueTask.CompletedTask;
    }

    private void Subscribe(Arguments request)
    {
        if (request.Count < 2)
        {
            _output.Error(CommandException.WrongArity("subscribe").Message);
            return;
        }

        _subscriber = new SubscriberCommands(_services.Publisher.Subscriptions);
        _subscriber.Answer(request, _output);
    }

    private async ValueTask PublishAsync(Arguments request)
    {
        if (request.Count == 3)
            _output.Integer(await _services.Publisher.PublishAsync(request, _connection.IsPeer));
        else
            _output.Error(CommandException.WrongArity("publish").Message);
    }

    private void EnqueueUnkeyed(Arguments request)
    {
        if (_services.Dialect.FindQueueingError(request) is { } error)
            Refuse(error);
        else
            Enqueue(request);
    }

    private void Begin()
    {
        if (_transaction.IsOpen)
        {
            _output.Error("ERR MULTI calls can not be nested");
            return;
        }

        _transaction.Begin();
        _output.SimpleString("OK"u8);
    }

    private void Enqueue(Arguments request)
    {
        if (_transaction.TryAdd(request))
            _output.SimpleString("QUEUED"u8);
        else
            _output.Error("ERR transaction is too large");
    }

    private async ValueTask ExecuteAsync()
    {
        if (!_transaction.IsOpen)
            _output.Error("ERR EXEC without MULTI");
        else if (_transaction.IsAborted)
            _output.Error("EXECABORT Transaction discarded because of previous errors.");
        else if (_transaction.Commands.Count == 0)
            _output.Array(0);
        else
            await RouteAsync(_transaction.Commands, isMulti: true, read: null);
        _transaction.End();
    }

    private void Discard()
    {
        if (_transaction.IsOpen)
            _output.SimpleString("OK"u8);
        else
            _output.Error("ERR DISCARD without MULTI");
        _transaction.End();
    }

    private void Quit()
    {
        _output.SimpleString("OK"u8);
        _isClosing = true;
    }

    private void RefuseUnknown(ReadOnlySpan<byte> name)
    {
        _services.Metrics.CountUnsupported();
        Refuse(_services.Dialect.Unsupported(name));
    }

    private void Refuse(string error)
    {
        if (_services.Dialect.AbortsTransactionOnError)
            _transaction.Abort();

        _output.Error(error);
    }
}
