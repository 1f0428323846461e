using Elastickv.Node.Codecs;
using Elastickv.Node.Encryption.Keys;
using Grpc.Core;
using Grpc.Core.Interceptors;

namespace Elastickv.Node.Transport.Rpc;

/// <summary>
/// Maps handler exceptions to gRPC statuses: <see cref="RpcException"/> keeps its code, key service failures are
/// Unavailable, and others Internal (spec §7.2).
/// </summary>
internal sealed class StatusInterceptor : Interceptor
{
    public override async Task<TResponse> UnaryServerHandler<TRequest, TResponse>(
        TRequest request, ServerCallContext context, UnaryServerMethod<TRequest, TResponse> continuation)
    {
        try
        {
            return await continuation(request, context);
        }
        catch (RpcException e)
        {
            var isClient = context.Method.Contains("RawKV/", StringComparison.Ordinal)
                && context.RequestHeaders.Get(RpcClient.PeerHeader) is null;
            throw Answer((StatusCode)e.Code, isClient ? DriftedErrors.Reword(e.Message) : e.Message);
        }
        catch (KeyServiceException e)
        {
            throw Answer(StatusCode.Unavailable, e.Message);
        }
        catch (Exception e) when (e is not Grpc.Core.RpcException && !context.CancellationToken.IsCancellationRequested)
        {
            throw Answer(StatusCode.Internal, e.Message);
        }
    }

    private static Grpc.Core.RpcException Answer(StatusCode code, string text) => new(new Status(code, text));
}
