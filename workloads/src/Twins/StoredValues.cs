using System.Text.Json.Nodes;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Workloads.Twins;

/// <summary>Finds the values in a reply that earlier requests have stored, in any protocol.</summary>
internal static class StoredValues
{
    /// <summary>A shorter text may equal a count or a flag by chance.</summary>
    private const int MinLength = 4;

    /// <summary>Lists those in one of the base's replies.</summary>
    public static List<string> List(Trial trial, int at)
    {
        var (replies, reply) = (trial.Baseline, trial.Baseline[at]);
        if (!reply.IsSuccess)
            return [];

        // An object's body may be a range of what was sent, or be joined from parts.
        if (reply.Sent.Operation == "GetObject" && reply.Value is JsonObject members)
            return [.. ListTexts(members[ReplyJson.Body]).Where(body => body is not "")];
        var sent = replies.Take(at).SelectMany(one => ListArguments(one.Sent)).ToHashSet(StringComparer.Ordinal);
        var own = ListArguments(reply.Sent).ToHashSet(StringComparer.Ordinal);
        return
        [
            .. ListTexts(reply.Value).Where(text => text.Length >= MinLength && !own.Contains(text)
                && (sent.Contains(text) || text.Contains(RequestTable.Marker, StringComparison.Ordinal))),
        ];

        IEnumerable<string> ListArguments(Request request) => trial.Sequence.Table.Protocol == RequestTable.Redis
            ? RedisWords.Split(request.Arguments)
            : ListTexts(ReplyJson.Parse(request.Arguments));
    }

    private static IEnumerable<string> ListTexts(JsonNode? node) => node switch
    {
        null => [],
        JsonObject members => members.SelectMany(member => ListTexts(member.Value)),
        JsonArray items => items.SelectMany(ListTexts),
        _ => [$"{node}"],
    };
}
