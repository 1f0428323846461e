using System.Net;
using System.Net.Sockets;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Proto;
using Google.Protobuf;

namespace Elastickv.Jepsen.Workloads.RawKv;

/// <summary>Reads, writes and deletes raw keys over gRPC. A write of nil is a deletion.</summary>
internal sealed class RawKvClient(IPEndPoint server, TimeSpan limit) : IClient
{
    private readonly GrpcClient _grpc = new(server);

    public bool IsUsable => true;

    public async Task<Completion> InvokeAsync(Invocation invocation, CancellationToken cancellationToken)
    {
        var isRead = invocation.Function == FunctionName.Read;
        try
        {
            if (isRead)
                return new Completion(OperationType.Ok, await GetAsync(invocation.Key!, cancellationToken));
            return await WriteAsync(ByteString.CopyFromUtf8(invocation.Key), invocation.Value.Text, cancellationToken)
                ? new Completion(OperationType.Ok, invocation.Value)
                : Completion.Unknown(Failure.WrongReply, invocation.Value, "the response reports no success");
        }
        catch (GrpcException exception)
        {
            // The node has one status for every error, so only a request that was never sent has certainly failed.
            var isUnsent = exception.InnerException?.InnerException?.GetBaseException() is SocketException
            {
                SocketErrorCode: SocketError.ConnectionRefused,
            };
            var type = isRead || isUnsent ? OperationType.Fail : OperationType.Info;
            return new Completion(type, invocation.Value, $"{exception.Status}: {exception.Message}")
            {
                Failure = exception switch
                {
                    _ when isUnsent => Failure.NotSent,
                    { Status: GrpcStatus.DeadlineExceeded } => Failure.TimedOut,
                    { Status: GrpcStatus.Unavailable, InnerException.InnerException: not null } => Failure.Lost,
                    _ => Failure.NodeError,
                },
            };
        }
    }

    /// <exception cref="GrpcException">The node did not answer OK.</exception>
    public async Task<OperationValue> GetAsync(string key, CancellationToken cancellationToken)
    {
        var request = new RawGetRequest { Key = ByteString.CopyFromUtf8(key) };
        var response = await _grpc.CallAsync("/RawKV/RawGet", request, RawGetResponse.Parser, limit, cancellationToken);
        return response.Exists ? OperationValue.Of(response.Value.ToStringUtf8()) : OperationValue.Nil;
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    private async Task<bool> WriteAsync(ByteString key, string? value, CancellationToken cancellationToken)
    {
        if (value is null)
        {
            var deletion = new RawDeleteRequest { Key = key };
            return (await _grpc.CallAsync("/RawKV/RawDelete", deletion, RawDeleteResponse.Parser, limit, cancellationToken)).Success;
        }

        var put = new RawPutRequest { Key = key, Value = ByteString.CopyFromUtf8(value) };
        return (await _grpc.CallAsync("/RawKV/RawPut", put, RawPutResponse.Parser, limit, cancellationToken)).Success;
    }
}
