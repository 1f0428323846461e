using Elastickv.Node.Consensus;
using Elastickv.Node.Transport.Rpc;
using Elastickv.Proto;
using Google.Protobuf;
using Grpc.Core;

namespace Elastickv.Node.RawKv;

/// <summary>
/// The RawKV service. A follower forwards a write to the leader's gRPC port, not over the connections that the other
/// protocols share.
/// </summary>
/// <param name="forwarded">Turns the call to the leader into the answer for the client.</param>
internal sealed class RawKvCalls(
    RawStore store, IConsensus group, RpcClient rpc, Func<Task<bool>, Task<bool>> forwarded) : RawKV.RawKVBase
{
    private static readonly TimeSpan ForwardTimeout = TimeSpan.FromSeconds(5);

    public Func<ReadOnlyMemory<byte>, bool> ScanShows { get; init; } = _ => true;

    /// <summary>Whether a failed write gets upstream's fixed status in place of its cause.</summary>
    public bool HidesCauses { get; init; }

    public override async Task<RawGetResponse> RawGet(RawGetRequest request, ServerCallContext context) =>
        await store.RunAsync(RawCommands.Get, request.Key.Memory) is { IsEmpty: false } found
            ? new RawGetResponse { Exists = true, Value = ByteString.CopyFrom(found.Span[1..]) }
            : new RawGetResponse();

    public override async Task<RawPutResponse> RawPut(RawPutRequest request, ServerCallContext context) => new()
    {
        Success = await WriteAsync(
            () => store.RunAsync(RawCommands.Put, request.Key.Memory, request.Value.Memory),
            (leader, options) => leader.RawPutAsync(request, options),
            context),
    };

    public override async Task<RawDeleteResponse> RawDelete(RawDeleteRequest request, ServerCallContext context) =>
        new()
        {
            Success = await WriteAsync(
                () => store.RunAsync(RawCommands.Delete, request.Key.Memory),
                (leader, options) => leader.RawDeleteAsync(request, options),
                context),
        };

    public override async Task<RawScanAtResponse> RawScanAt(RawScanAtRequest request, ServerCallContext context)
    {
        if (request.Limit is < 0 or > int.MaxValue)
            throw new Transport.Rpc.RpcException(RpcCode.Unknown, "invalid request");
        var limit = BitConverter.GetBytes((int)request.Limit);
        var found = await store.RunAsync(RawCommands.Scan, request.StartKey.Memory, request.EndKey.Memory, limit);
        var pairs = RawScanAtResponse.Parser.ParseFrom(found.Span).Kv;
        return new() { Kv = { pairs.Where(one => ScanShows(one.Key.Memory)) } };
    }

    private async Task<bool> WriteAsync<T>(
        Func<Task> write, Func<RawKV.RawKVClient, CallOptions, AsyncUnaryCall<T>> forward, ServerCallContext context)
    {
        try
        {
            return await RouteAsync(write, forward, context);
        }
        catch (Transport.Rpc.RpcException e) when (HidesCauses)
        {
            throw UpstreamWriteErrors.Hide(e);
        }
    }

    private async Task<bool> RouteAsync<T>(
        Func<Task> write, Func<RawKV.RawKVClient, CallOptions, AsyncUnaryCall<T>> forward, ServerCallContext context)
    {
        var status = group.Status;
        if (status.IsLeader)
        {
            await write();
            return true;
        }

        return context.RequestHeaders.Get(RpcClient.PeerHeader) is null
            ? await forwarded(ForwardAsync())
            : throw new Transport.Rpc.RpcException(RpcCode.Unknown, "etcd raft engine is not leader");

        async Task<bool> ForwardAsync()
        {
            var leader =
                status.LeaderAddress ?? throw new Transport.Rpc.RpcException(RpcCode.Unknown, "leader not found");
            await rpc.CallAsync(
                leader, (calls, options) => forward(new(calls), options), ForwardTimeout, context.CancellationToken);
            return true;
        }
    }
}
