using System.Text.Json;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Workloads.Twins;

/// <summary>A field in which two replies differ, described without its values.</summary>
/// <param name="Field">The innermost name, and whether its type, its count, its id or its value changed.</param>
/// <param name="Trend">The sign of the change in the field's numeric value or length.</param>
internal sealed record FieldChange(string Field, int Trend)
{
    private const string Id = "id of ";

    public bool IsOfId => Field.StartsWith(Id, StringComparison.Ordinal);

    public static IEnumerable<FieldChange> List(JsonNode? old, JsonNode? now, string name = "") => (old, now) switch
    {
        _ when JsonNode.DeepEquals(old, now) => [],
        (JsonObject left, JsonObject right) => left.Concat(right).Select(member => member.Key)
            .Distinct(StringComparer.Ordinal).SelectMany(key => List(left[key], right[key], key)),
        (JsonArray left, JsonArray right) => left.Count == right.Count
            ? left.Zip(right).SelectMany(pair => List(pair.First, pair.Second, name))
            : [new($"count of {name}", Math.Sign(right.Count - left.Count))],
        _ when old?.GetValueKind() != now?.GetValueKind() =>
            [new($"{name}: {old?.GetValueKind()} to {now?.GetValueKind()}", 0)],
        _ when ReplyFilter.EraseIds(ReplyJson.Format(old)) == ReplyFilter.EraseIds(ReplyJson.Format(now)) =>
            [new(Id + name, 0)],
        _ => [new(name, Measure(now!).CompareTo(Measure(old!)))],
    };

    private static double Measure(JsonNode value) =>
        value.GetValueKind() == JsonValueKind.Number ? value.Deserialize<double>() : $"{value}".Length;
}
