using System.Text.Json.Nodes;

namespace Elastickv.Jepsen.Workloads.Requests;

/// <summary>The replies to one line of requests, grouped by connection.</summary>
internal sealed record RowReply(RequestRow Row, IReadOnlyList<List<Reply>> Sides)
{
    /// <summary>Whether all racing requests were sent before any was answered.</summary>
    public bool Overlapped { get; init; } = true;

    /// <summary>The first request that got no answer.</summary>
    public Reply? Lost => Sides.SelectMany(side => side).FirstOrDefault(reply => reply.IsLost);

    /// <summary>The replies as one JSON value, for matching against the expected patterns.</summary>
    public JsonNode? Json => Sides is [var only] ? Join(only) : new JsonArray([.. Sides.Select(Join)]);

    /// <summary>Converts Redis status replies to plain strings, and both kinds of nil to null.</summary>
    private static JsonNode? Simplify(JsonNode? reply) => reply switch
    {
        JsonArray items => new JsonArray([.. items.Select(Simplify)]),
        JsonObject when !ReplyPattern.HasError(reply) => reply[ReplyJson.Status]?.DeepClone(),
        _ => reply?.DeepClone(),
    };

    private JsonNode? Join(List<Reply> side) =>
        side[0].Sent.Inside is null ? Read(side[^1]) : new JsonArray([.. side.Select(Read)]);

    private JsonNode? Read(Reply reply) => Row switch
    {
        { IsExact: true } => reply.Value?.DeepClone(),
        { Protocol: RequestTable.Redis } => Simplify(reply.Raw),
        _ => reply.Raw?.DeepClone(),
    };
}
