using System.Collections.Immutable;
using Elastickv.Node.Configuration;
using Elastickv.Node.Consensus;
using Elastickv.Node.Transport.Rpc;
using Elastickv.Proto;
using Google.Protobuf;

namespace Elastickv.Node.RawKv;

/// <summary>
/// Serves ListRoutes and SplitRange from a route catalogue stored as one replicated value. As upstream, both halves of
/// a split stay in their group.
/// </summary>
internal sealed class DistributionCalls(RawStore store, IConsensus group, ImmutableArray<ShardRange> ranges)
    : Distribution.DistributionBase
{
    private static readonly byte[] Key = [.. "!dist|catalog"u8];

    public bool AllowsSplits { get; init; } = true;

    public override async Task<ListRoutesResponse> ListRoutes(
        ListRoutesRequest request, Grpc.Core.ServerCallContext context) =>
        Parse(await ReadAsync());

    public override async Task<SplitRangeResponse> SplitRange(
        SplitRangeRequest request, Grpc.Core.ServerCallContext context)
    {
        if (!AllowsSplits)
        {
            throw new RpcException(
                RpcCode.Unauthenticated,
                "rpc error: code = Unauthenticated desc = split migration requires a configured migration token");
        }

        if (!group.Status.IsLeader)
            throw new RpcException(RpcCode.FailedPrecondition, "not leader for distribution catalog");
        var stored = await ReadAsync();
        var catalogue = Parse(stored);
        if (catalogue.CatalogVersion != request.ExpectedCatalogVersion)
            throw Conflict();
        var parent = catalogue.Routes.FirstOrDefault(route => route.RouteId == request.RouteId)
            ?? throw new RpcException(RpcCode.NotFound, "unknown route");
        RequireInside(parent, request.SplitKey);

        var (left, right, lastId) = (parent.Clone(), parent.Clone(), catalogue.Routes.Max(route => route.RouteId));
        (left.RouteId, left.End) = (lastId + 1, request.SplitKey);
        (right.RouteId, right.Start) = (lastId + 2, request.SplitKey);
        var place = catalogue.Routes.IndexOf(parent);
        catalogue.Routes[place] = left;
        catalogue.Routes.Insert(place + 1, right);
        catalogue.CatalogVersion++;
        return (await store.RunAsync(RawCommands.Swap, Key, stored, catalogue.ToByteArray())).IsEmpty
            ? throw Conflict()
            : new SplitRangeResponse { CatalogVersion = catalogue.CatalogVersion, Left = left, Right = right };
    }

    private static void RequireInside(RouteDescriptor route, ByteString key)
    {
        var afterStart = key.Span.SequenceCompareTo(route.Start.Span);
        var beforeEnd = route.End.IsEmpty ? 1 : route.End.Span.SequenceCompareTo(key.Span);
        if (afterStart == 0 || beforeEnd == 0)
            throw new RpcException(RpcCode.InvalidArgument, "split key at route boundary");
        if (afterStart < 0 || beforeEnd < 0)
            throw new RpcException(RpcCode.InvalidArgument, "invalid split key");
    }

    private static RpcException Conflict() => new(RpcCode.Aborted, "catalog version conflict");

    /// <summary>Reads the serialized route catalogue; empty before the first split.</summary>
    private async Task<ReadOnlyMemory<byte>> ReadAsync() =>
        await store.RunAsync(RawCommands.Get, Key) is { IsEmpty: false } found ? found[1..] : default;

    private ListRoutesResponse Parse(ReadOnlyMemory<byte> stored) => !stored.IsEmpty
        ? ListRoutesResponse.Parser.ParseFrom(stored.Span)
        : new ListRoutesResponse
        {
            CatalogVersion = 1,
            Routes =
            {
                ranges.Select((range, index) => new RouteDescriptor
                {
                    RouteId = (ulong)index + 1,
                    Start = ByteString.CopyFrom(range.Start),
                    End = ByteString.CopyFrom(ranges.ElementAtOrDefault(index + 1)?.Start ?? []),
                    RaftGroupId = range.Group,
                }),
            },
        };
}
