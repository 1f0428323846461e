using System.Net;
using System.Text;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Proto;
using Google.Protobuf;

namespace Elastickv.Jepsen.Workloads.Requests;

/// <summary>
/// A call to the <c>RawKV</c> gRPC service. It is written among Redis requests, since both share a key space.
/// </summary>
internal sealed record RawKvCall(string Method, IMessage Message)
{
    private const int ScanLimit = 1000;

    /// <summary>
    /// Converts a request to a RawKV call, or returns null if it is not one. Missing arguments are empty.
    /// </summary>
    public static RawKvCall? Find(Request request)
    {
        IMessage? message = request.Operation switch
        {
            "RawPut" => new RawPutRequest { Key = Word(0), Value = Word(1) },
            "RawGet" => new RawGetRequest { Key = Word(0) },
            "RawDelete" => new RawDeleteRequest { Key = Word(0) },
            "RawScanAt" => new RawScanAtRequest { StartKey = Word(0), EndKey = Word(1), Limit = ScanLimit },
            _ => null,
        };
        return message is null ? null : new RawKvCall($"RawKV/{request.Operation}", message);

        ByteString Word(int at) =>
            ByteString.CopyFrom(RedisWords.Split(request.Arguments).ElementAtOrDefault(at) ?? "", Encoding.Latin1);
    }

    /// <summary>
    /// Makes the call and returns its result as JSON, without the Raft indexes, which differ between clusters.
    /// </summary>
    /// <exception cref="GrpcException">The node did not answer OK.</exception>
    public async Task<JsonNode?> SendAsync(IPEndPoint server, TimeSpan timeout, CancellationToken stop)
    {
        if (Message is RawPutRequest)
            return (await CallAsync(RawPutResponse.Parser)).Success;
        if (Message is RawDeleteRequest)
            return (await CallAsync(RawDeleteResponse.Parser)).Success;
        if (Message is RawScanAtRequest)
        {
            var scan = await CallAsync(RawScanAtResponse.Parser);
            var words = scan.Kv.SelectMany(pair => new[] { pair.Key, pair.Value });
            return new JsonArray([.. words.Select(word => (JsonNode)word.ToString(Encoding.Latin1))]);
        }

        var found = await CallAsync(RawGetResponse.Parser);
        return found.Exists ? found.Value.ToString(Encoding.Latin1) : null;

        Task<T> CallAsync<T>(MessageParser<T> parser)
            where T : class, IMessage<T> =>
            new GrpcClient(server).CallAsync($"/{Method}", Message, parser, timeout, stop);
    }
}
