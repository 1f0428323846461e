using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Elastickv.Jepsen.Workloads.Requests.Derived;

/// <summary>
/// Mutates one request argument at a time: to a boundary value, another spelling, omitted or repeated. Namespaced names
/// are kept, so that sequences stay isolated.
/// </summary>
internal sealed partial class ArgumentVariants(RequestTable table)
{
    private const string Namespace = "${ns}", Dropped = "dropped", Repeated = "repeated";

    /// <summary>
    /// Boundary values for numeric arguments. None is a TTL that would expire in the middle of a sequence.
    /// </summary>
    private static readonly string[] Boundaries =
        ["0", "-1", "999999999", "2147483647", "9223372036854775807", "-9223372036854775808", "18446744073709551615"];

    private static readonly string[] StreamIds = ["0-0", "0-1", "2", "2-", "2-18446744073709551615", "02-01"];

    [GeneratedRegex("""("(\\.|[^"\\])*"|\\.|[^ ])+""", RegexOptions.ExplicitCapture, 60_000)]
    private static partial Regex Word { get; }

    [GeneratedRegex(@"^((?<number>-?[0-9]+(\.[0-9]+)?)|(?<id>[0-9]+-[0-9]+))$", RegexOptions.ExplicitCapture, 60_000)]
    private static partial Regex Numeric { get; }

    /// <summary>The arguments of a Redis row, as they are written.</summary>
    public static string[] ListWords(Request row) => [.. Word.Matches(row.Arguments).Select(match => match.Value)];

    /// <param name="row">A request whose variables are already filled.</param>
    public IEnumerable<Variant> List(Request row)
    {
        if (row.IsSleep || row.IsRawHttp)
            return [];
        if (table.Protocol == RequestTable.Redis)
            return VaryWords(row);
        return ReplyJson.Parse(row.Arguments) is { } json
            ? Vary("", json).Select(one => new Variant(one.Place, one.Change, ReplyJson.Format(one.Value)))
            : [];
    }

    private static IEnumerable<string> ListNumbers(bool isTime) => isTime ? Boundaries : Boundaries.Append("1");

    private static IEnumerable<(string Change, string Text)> VaryText(string text, bool isTime)
    {
        var match = Numeric.Match(text);
        if (match.Groups["id"].Success)
            return StreamIds.Select(id => (id, id));
        if (match.Success)
        {
            return ListNumbers(isTime).Select(number => (number, number)).Concat(
                [("plus", $"+{text}"), ("zero", $"0{text}"), ("point", $"{text}.0"), ("exponent", $"{text}e0")]);
        }

        return text.Any(char.IsAsciiLetterUpper) && !text.Contains('$', StringComparison.Ordinal)
            ? [("empty", ""), ("lower case", text.ToLowerInvariant())]
            : [("empty", "")];
    }

    private static JsonNode With(JsonNode json, Action<JsonNode> edit)
    {
        var copy = json.DeepClone();
        edit(copy);
        return copy;
    }

    private IEnumerable<Variant> VaryWords(Request row)
    {
        var words = ListWords(row);
        foreach (var (at, word) in words.Index())
        {
            var option = words[..at].LastOrDefault(one => one.Length > 1 && one.All(char.IsAsciiLetter))
                ?.ToUpperInvariant() ?? "";
            if (table.Has("keep", option))
                continue;
            yield return Create(Repeated, word, word);
            if (word.Contains(Namespace, StringComparison.Ordinal))
                continue;
            yield return Create(Dropped);
            if (at + 2 == words.Length)
                yield return Create("pair repeated", word, words[^1], word);
            var isTime = table.Has("time", row.Operation) || table.Has("time", option);
            foreach (var (change, text) in VaryText(word, isTime))
                yield return Create(change, text is "" ? "\"\"" : text);

            Variant Create(string change, params string[] others) =>
                new($"{option} {at}", change, string.Join(' ', words[..at].Concat(others).Concat(words[(at + 1)..])));
        }
    }

    private IEnumerable<(string Place, string Change, JsonNode Value)> Vary(string name, JsonNode? json) => json switch
    {
        JsonObject members => members.Where(one => !table.Has("keep", one.Key))
            .SelectMany(one => VaryMember(members, one.Key)),
        JsonArray { Count: > 0 } items => Vary(name, items[^1])
            .Select(one => one with { Value = With(items, copy => copy[items.Count - 1] = one.Value) })
            .Append(("", "no items", new JsonArray()))
            .Append(("", Repeated, With(items, copy => copy.AsArray().Add(items[^1]?.DeepClone())))),
        JsonValue value => VaryValue(value, table.Has("time", name)).Select(one => ("", one.Change, one.Value)),
        _ => [],
    };

    private IEnumerable<(string Place, string Change, JsonNode Value)> VaryMember(JsonObject members, string name)
    {
        if (members[name] is JsonValue text && $"{text}".Contains(Namespace, StringComparison.Ordinal))
            yield break;
        yield return (name, Dropped, With(members, copy => copy.AsObject().Remove(name)));
        foreach (var (place, change, value) in Vary(name, members[name]))
            yield return ($"{name}.{place}", change, With(members, copy => copy[name] = value));
    }

    private static IEnumerable<(string Change, JsonNode Value)> VaryValue(JsonValue value, bool isTime) =>
        value.GetValueKind() switch
        {
            JsonValueKind.Number => ListNumbers(isTime).Select(number => (number, JsonNode.Parse(number)!)),
            JsonValueKind.String => VaryText($"{value}", isTime).Select(one => (one.Change, (JsonNode)one.Text)),
            var kind => [("negated", kind == JsonValueKind.False)],
        };
}
