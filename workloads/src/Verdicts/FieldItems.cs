using System.Globalization;
using System.Text.Json.Nodes;

namespace Elastickv.Jepsen.Workloads.Verdicts;

/// <summary>Names the changes in an admin call's reply by their fields, without a test's ids and numbers.</summary>
/// <remarks>Lives and admin tables both use it, so that one approval covers what either sees.</remarks>
internal static class FieldItems
{
    /// <param name="listsKeys">Checks whether a field's text is the keys of a map, with spaces between them.</param>
    public static IEnumerable<string> List(
        JsonNode? old, JsonNode? now, Predicate<string> listsKeys, string path = "") => (old, now) switch
        {
            _ when JsonNode.DeepEquals(old, now) => [],
            (null, JsonObject map) when IsMap(map) => [NameEntries(path, isLost: false)],
            (JsonObject map, null) when IsMap(map) => [NameEntries(path, isLost: true)],
            (null, _) => [$"gains {path}"],
            (_, null) => [$"loses {path}"],
            (JsonObject left, JsonObject right) =>
                from key in left.Concat(right).Select(member => member.Key).Distinct(StringComparer.Ordinal)
                let isEntry = IsId(key)
                from item in isEntry && (left[key] is null || right[key] is null)
                    ? [NameEntries(path, isLost: right[key] is null)]
                    : List(left[key], right[key], listsKeys, isEntry ? path : $"{path}.{key}".TrimStart('.'))
                select item,
            (JsonArray left, JsonArray right) => left.Count == right.Count
                ? left.Zip(right).SelectMany(pair => List(pair.First, pair.Second, listsKeys, path))
                : Compare(path, [.. left.Select(Format)], [.. right.Select(Format)]),
            _ when listsKeys(path) => Compare(path, $"{old}".Split(' '), $"{now}".Split(' ')),
            _ when (Parse(old), Parse(now)) is ({ } one, { } other) && one != other =>
                [$"{path} {(other > one ? "higher" : "lower")}"],
            _ => [$"{path} {Format(old)} -> {Format(now)}"],
        };

    private static string Format(JsonNode? value) => value?.ToJsonString() ?? "null";

    private static bool IsId(string key) => key.All(char.IsAsciiDigit);

    private static bool IsMap(JsonObject value) => value.Count > 0 && value.All(member => IsId(member.Key));

    private static string NameEntries(string path, bool isLost) => $"{path} {(isLost ? "loses" : "gains")} entries";

    private static IEnumerable<string> Compare(string path, string[] old, string[] now) => ((bool[])[true, false])
        .Where(isLost => (isLost ? old : now).Except(isLost ? now : old, StringComparer.Ordinal).Any())
        .DefaultIfEmpty(now.Length < old.Length).Select(isLost => NameEntries(path, isLost));

    private static decimal? Parse(JsonNode value) =>
        decimal.TryParse($"{value}", CultureInfo.InvariantCulture, out var number) ? number : null;
}
