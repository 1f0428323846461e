using Grpc.Core;
using Grpc.Net.Client;

namespace Elastickv.Node.Transport.Rpc;

/// <summary>Calls unary gRPC methods in clear HTTP/2, without retries. Connections are kept and shared; safe to use from any thread.</summary>
public sealed class RpcClient : IDisposable
{
    /// <summary>The header that marks a call of one node to another.</summary>
    internal const string PeerHeader = "x-elastickv-peer";

    internal static readonly TimeSpan PingAfter = TimeSpan.FromSeconds(2);

    // Passing an HttpClient instead of a handler avoids gRPC's reconnect backoff after a member was down.
    private readonly HttpClient _http = new(new SocketsHttpHandler
    {
        ConnectTimeout = PingAfter,
        KeepAlivePingDelay = PingAfter,
        KeepAlivePingTimeout = PingAfter,
        KeepAlivePingPolicy = HttpKeepAlivePingPolicy.WithActiveRequests,
        PooledConnectionIdleTimeout = TimeSpan.FromSeconds(30),
        UseProxy = false,
    })
    { Timeout = Timeout.InfiniteTimeSpan };

    /// <summary>
    /// Whether calls are marked as node-to-node. The upstream profile returns extension fields only to peers.
    /// </summary>
    internal bool IsPeer { get; init; }

    /// <summary>Calls a method of the server at <c>host:port</c>: <paramref name="method"/> starts it on a generated client.</summary>
    /// <exception cref="RpcException">The answer has a status other than OK, the server cannot be reached (Unavailable) or the time is over (DeadlineExceeded).</exception>
    /// <exception cref="OperationCanceledException">The caller gave up.</exception>
    public async Task<TResponse> CallAsync<TResponse>(
        string address, Func<CallInvoker, CallOptions, AsyncUnaryCall<TResponse>> method, TimeSpan timeout, CancellationToken cancellationToken)
    {
        using var channel = GrpcChannel.ForAddress($"http://{address}", new GrpcChannelOptions { HttpClient = _http });
        try
        {
            var headers = IsPeer ? new Metadata { { PeerHeader, "1" } } : null;
            using var call = method(
                channel.CreateCallInvoker(), new CallOptions(headers, DateTime.UtcNow + timeout, cancellationToken));
            return await call.ResponseAsync;
        }
        catch (Grpc.Core.RpcException e)
        {
            cancellationToken.ThrowIfCancellationRequested();
            throw Translate(e, address);
        }
    }

    public void Dispose() => _http.Dispose();

    /// <summary>
    /// Converts a gRPC exception, keeping server messages verbatim and adding the address and cause to client-side
    /// failures.
    /// </summary>
    private static RpcException Translate(Grpc.Core.RpcException e, string address) => e.Status switch
    {
        { StatusCode: StatusCode.DeadlineExceeded, Detail: "" } => new RpcException(RpcCode.DeadlineExceeded, $"{address}: context deadline exceeded"),
        { DebugException: { } hidden } => new RpcException(
            hidden is HttpRequestException or IOException ? RpcCode.Unavailable : (RpcCode)e.StatusCode, $"{address}: {hidden.GetBaseException().Message}"),
        _ => new RpcException((RpcCode)e.StatusCode, e.Status.Detail),
    };
}
