using System.Net;
using Google.Protobuf;
using Grpc.Core;
using Grpc.Net.Client;

namespace Elastickv.Jepsen.Harness.Clusters.Admin;

/// <summary>
/// Makes plaintext gRPC calls to one address, without retries. Instances are cheap and share connections, reconnecting
/// as needed. Library errors are translated to <see cref="GrpcException"/>.
/// </summary>
internal sealed class GrpcClient(IPEndPoint server, TimeProvider? time = null)
{
    /// <summary>The maximum response size in bytes, far above any legitimate admin response.</summary>
    private const int MaxMessage = 16 * 1024 * 1024;

    // One pool per process, bypassing the system proxy. Passing a client instead of a handler disables the library's
    // reconnect backoff, which would delay calls to a restarted node.
    private static readonly HttpClient Connections = new(new SocketsHttpHandler { UseProxy = false, AllowAutoRedirect = false, UseCookies = false, ActivityHeadersPropagator = null })
    {
        Timeout = Timeout.InfiniteTimeSpan,
    };

    private readonly TimeProvider _time = time ?? TimeProvider.System;
    private readonly CallInvoker _calls = GrpcChannel
        .ForAddress($"http://{server}", new GrpcChannelOptions { HttpClient = Connections, MaxReceiveMessageSize = MaxMessage })
        .CreateCallInvoker();

    /// <summary>Calls <paramref name="method"/>, for example <c>/RaftAdmin/Status</c>, and gives up after <paramref name="limit"/>.</summary>
    /// <exception cref="GrpcException">Any answer but OK, no answer in time, or no connection.</exception>
    /// <exception cref="OperationCanceledException">The caller cancelled.</exception>
    public async Task<TResponse> CallAsync<TResponse>(
        string method, IMessage request, MessageParser<TResponse> parser, TimeSpan limit, CancellationToken cancellationToken)
        where TResponse : class, IMessage<TResponse>
    {
        using var deadline = new CancellationTokenSource(limit, _time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, cancellationToken);
        try
        {
            using var call = _calls.AsyncUnaryCall(Describe(method, parser), host: null, new CallOptions(deadline: DateTime.UtcNow + limit, cancellationToken: either.Token), request);
            return await call.ResponseAsync;
        }
        catch (RpcException e)
        {
            cancellationToken.ThrowIfCancellationRequested();
            throw deadline.IsCancellationRequested || e.Status is { StatusCode: StatusCode.DeadlineExceeded, Detail: "" }
                ? new GrpcException(
                    GrpcStatus.DeadlineExceeded,
                    $"{method} on {server}: no response within {limit.TotalSeconds:0.###} s",
                    e)
                : Translate(e, $"{method} on {server}");
        }
    }

    /// <summary>Sends one serialized message to a unary or streaming method, and returns the first response.</summary>
    /// <exception cref="GrpcException">Any answer but OK, no answer in time, or no connection.</exception>
    internal Task<byte[]> CallRawAsync(
        string service, string name, byte[] request, TimeSpan timeout, CancellationToken cancellationToken,
        string? bearerToken = null) =>
        ReadAsync($"{service}.{name}", request, readsAll: false, timeout, cancellationToken, bearerToken);

    /// <summary>Sends one serialized message to <c>Service.Method</c>, and returns the last response.</summary>
    /// <exception cref="GrpcException">Any answer but OK, no answer in time, or no connection.</exception>
    internal Task<byte[]> CallToEndAsync(string method, byte[] request, TimeSpan timeout, CancellationToken stop) =>
        ReadAsync(method, request, readsAll: true, timeout, stop);

    private async Task<byte[]> ReadAsync(
        string path, byte[] request, bool readsAll, TimeSpan timeout, CancellationToken cancellationToken,
        string? bearerToken = null)
    {
        var (service, name) = (path[..path.LastIndexOf('.')], path[(path.LastIndexOf('.') + 1)..]);
        var verbatim = Marshallers.Create<byte[]>(bytes => bytes, bytes => bytes);
        var method = new Method<byte[], byte[]>(MethodType.ServerStreaming, service, name, verbatim, verbatim);
        var headers = bearerToken is null ? null : new Metadata { { "authorization", $"Bearer {bearerToken}" } };
        var options = new CallOptions(headers, DateTime.UtcNow + timeout, cancellationToken);
        try
        {
            using var call = _calls.AsyncServerStreamingCall(method, host: null, options, request);
            byte[]? last = null;
            while ((readsAll || last is null) && await call.ResponseStream.MoveNext(cancellationToken))
                last = call.ResponseStream.Current;
            return last ?? [];
        }
        catch (RpcException e)
        {
            cancellationToken.ThrowIfCancellationRequested();
            throw Translate(e, name);
        }
    }

    private static Method<IMessage, TResponse> Describe<TResponse>(string path, MessageParser<TResponse> parser)
        where TResponse : class, IMessage<TResponse>
    {
        var split = path.LastIndexOf('/');
        return new Method<IMessage, TResponse>(
            MethodType.Unary,
            path[1..split],
            path[(split + 1)..],
            Marshallers.Create<IMessage>(message => message.ToByteArray(), _ => throw new NotSupportedException("requests are not read here")),
            Marshallers.Create(message => message.ToByteArray(), parser.ParseFrom));
    }

    /// <summary>
    /// Converts a library error. A server status is kept verbatim; for a client-side error, the cause is taken from the
    /// inner exception.
    /// </summary>
    private static GrpcException Translate(RpcException e, string call)
    {
        if (e.Status.DebugException is not { } hidden)
            return new GrpcException((GrpcStatus)e.StatusCode, e.Status.Detail, e);
        var status = hidden switch
        {
            InvalidProtocolBufferException => GrpcStatus.Internal,
            HttpRequestException or IOException => GrpcStatus.Unavailable,
            _ => (GrpcStatus)e.StatusCode,
        };
        return new GrpcException(status, $"{call}: {Innermost(hidden).Message}", e);
    }

    private static Exception Innermost(Exception e) => e.InnerException is { } inner ? Innermost(inner) : e;
}
