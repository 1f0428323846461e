using System.Text.Json.Nodes;

namespace Elastickv.Jepsen.Workloads.Requests;

/// <summary>What came back for a row.</summary>
/// <param name="Sides">The reply to each request of each connection.</param>
internal sealed record RowReply(RequestRow Row, IReadOnlyList<List<Reply>> Sides)
{
    /// <summary>Whether all sides were sent before the first was answered.</summary>
    public bool Overlapped { get; init; } = true;

    /// <summary>The first request that got no answer.</summary>
    public Reply? Lost => Sides.SelectMany(side => side).FirstOrDefault(reply => reply.IsLost);

    /// <summary>What the row's patterns are compared with.</summary>
    public JsonNode? Json => Sides is [var only] ? Join(only) : new JsonArray([.. Sides.Select(Join)]);

    /// <summary>A status is written as a string, and both kinds of nil as null.</summary>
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
