using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Formats.Bytes;

namespace Elastickv.Jepsen.Workloads.Requests;

/// <summary>Removes ids, times, addresses and arbitrary order from the replies of one sequence.</summary>
internal sealed partial class ReplyFilter(RequestTable table, string space, string address)
{
    private const string Ignored = "*";
    private const int MinIdLength = 8, ShortLife = 300;

    private readonly List<(string Name, JsonNode Value)> _fields = [];
    private readonly Dictionary<string, string> _aliases = new(StringComparer.Ordinal);

    /// <summary>The ids of each field or stream, in the order in which they appeared.</summary>
    private readonly Dictionary<string, List<string>> _ids = new(StringComparer.Ordinal);

    /// <summary>The stream of the current request. Two streams may get the same id by chance.</summary>
    private string? _stream;

    /// <summary>Whether normalization is running only to compute sort keys, and so must not number new ids.</summary>
    private bool _isSorting;

    /// <summary>Whether a score has become NaN. Then elastickv's sorted set is in an arbitrary order.</summary>
    private bool _hasNan;

    /// <summary>Pointers and timestamps in the text of an error.</summary>
    [GeneratedRegex("0x[0-9a-f]{6,}|[0-9]{13,}", RegexOptions.None, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Incidental { get; }

    /// <summary>
    /// Matches the nondeterministic numbers in admin errors: log positions, and key ids that depend on Go map order.
    /// </summary>
    [GeneratedRegex(
        "(?<=(got|want|index|applied|match|commit|lag|term|collision (at|for) dek_id)( is)?[ =])[0-9]+",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Position { get; }

    /// <summary>A stream id made from the clock, between the years 2001 and 2065.</summary>
    [GeneratedRegex("^[12][0-9]{12}-[0-9]+$", RegexOptions.None, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex AutomaticId { get; }

    [GeneratedRegex(@"(?<=[""=]\*)[0-9]+(?="")", RegexOptions.None, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex IdNumber { get; }

    /// <summary>A masked reply with <c>*</c> for each id, in place of <c>*1</c>, <c>*2</c> and so on.</summary>
    public static string EraseIds(string text) => IdNumber.Replace(text, "");

    public Reply Accept(Request sent, JsonNode? raw)
    {
        _stream = sent.Operation is "XADD" or "XRANGE" or "XREVRANGE" ? sent.Arguments.Split(' ', 2)[0] : null;
        if (table.Protocol != RequestTable.Redis)
            Remember("", raw);
        var reply = new Reply(sent, raw, Value: null);
        if (sent.MayFail)
            return reply with { Value = "an error or an answer" };
        if (table.Protocol == RequestTable.Sqs && QueueNoise.NamesAnyAttribute(reply))
            return reply with { Value = $"status {raw![ReplyJson.Status]}, for one of the attributes" };
        var isSorted = table.Protocol == RequestTable.Redis && sent.Operation.StartsWith('Z');
        var varies = sent.Varies || (isSorted && _hasNan);
        _hasNan |= isSorted && raw is JsonValue && $"{raw}".Equals("nan", StringComparison.OrdinalIgnoreCase);
        var value = varies && !reply.IsError
            ? $"any {raw?.GetValueKind() ?? JsonValueKind.Null}"
            : Normalize(sent.Operation, raw, isError: false);
        foreach (var (id, first) in table.Protocol == RequestTable.Sqs ? QueueNoise.ListInterchangeable(reply) : [])
            _aliases[id] = first;
        return reply with { Value = value };
    }

    /// <summary>
    /// Returns a field of an earlier reply as JSON without surrounding quotes. An <c>age</c> of 1 is the latest.
    /// </summary>
    public string FindField(string name, int age)
    {
        var found = _fields.FindAll(one => one.Name == name).ElementAtOrDefault(^age).Value;
        return found is JsonValue ? ReplyJson.Escape($"{found}") : ReplyJson.Format(found);
    }

    private void Remember(string name, JsonNode? json)
    {
        if (json is JsonArray items)
        {
            foreach (var item in Sort(name, items))
                Remember(name, item);
        }
        else if (json is not null && name != ReplyJson.Error)
        {
            _fields.Add((name, json));
            foreach (var (key, value) in json as JsonObject ?? [])
                Remember(key, value);
        }
    }

    /// <summary>
    /// Sorts a reply array that the request table marks as unordered. Ties are broken by the order in which the items'
    /// ids first appeared.
    /// </summary>
    private List<JsonNode?> Sort(string name, JsonArray items, bool isError = false)
    {
        if (items.Count < 2 || !table.Has("sort", name))
            return [.. items];
        (var wasSorting, _isSorting) = (_isSorting, true);
        var keyed = items.Select(item => (Item: item, Key: ReplyJson.Format(Normalize("", item, isError)))).ToList();
        _isSorting = wasSorting;
        return
        [
            .. keyed.OrderBy(one => EraseIds(one.Key), StringComparer.Ordinal)
                .ThenBy(one => one.Key, StringComparer.Ordinal).Select(one => one.Item),
        ];
    }

    private string Number(string? scope, string id)
    {
        if (scope is null)
            return Ignored;
        id = _aliases.GetValueOrDefault(id, id);
        _ids.TryAdd(scope, []);
        if (!_isSorting && !_ids[scope].Contains(id))
            _ids[scope].Add(id);
        return $"{Ignored}{_ids[scope].IndexOf(id) + 1}";
    }

    private JsonNode? Normalize(string name, JsonNode? json, bool isError)
    {
        switch (json)
        {
            case not null when table.Has("ignore", name):
                return Ignored;
            case JsonObject pair when pair["Name"] is JsonValue key && table.Has("ignore", $"{key}"):
                return $"{key}={Ignored}";
            case not null when table.Has("number", name):
                return Number(name, $"{json}");
            case JsonObject pair when pair["Name"] is JsonValue key && table.Has("number", $"{key}"):
                return $"{key}={Number($"{key}", $"{pair["Value"]}")}";
            case JsonObject map when table.Has("keys", name):
                return string.Join(' ', map.Select(one => one.Key).Order(StringComparer.Ordinal));
            case JsonValue lines when table.Has("keys", name):
                return string.Join(' ', $"{lines}".Split("\r\n").Select(line => line.Split(':')[0]));
            case JsonObject members:
                var kept = members.Where(one => !table.Has("omit", one.Key));
                return new JsonObject(kept.OrderBy(one => one.Key, StringComparer.Ordinal).Select(one =>
                    KeyValuePair.Create(
                        Rename(one.Key), Normalize(one.Key, one.Value, isError || one.Key == ReplyJson.Error))));
            case JsonArray array:
                var items = Sort(name, array, isError).Select(item => Normalize("", item, isError));
                if (table.Has("shared", name))
                    items = items.Where(item => !Placeholders.OtherNamespace.IsMatch(ReplyJson.Format(item)));
                if (table.Has("sort-pairs", name))
                    items = items.Chunk(2).OrderBy(two => $"{two[0]}", StringComparer.Ordinal).SelectMany(two => two);
                return new JsonArray([.. items]);
            case JsonValue when isError && table.Protocol == RequestTable.Admin:
                return Position.Replace(ProtobufSpaces.Normalize($"{json}"), Ignored);
            case JsonValue value when value.TryGetValue(out string? text):
                return isError
                    ? Incidental.Replace(Rename(HideIds(ProtobufSpaces.Normalize(text))), Ignored)
                    : AutomaticId.Replace(Rename(text), id => Number(_stream, id.Value));
            case JsonValue value when table.Has("round", name) && value.TryGetValue(out long number):
                if (number > 0 && number < name switch { "TTL" => ShortLife, "PTTL" => 1000 * ShortLife, _ => 0 })
                    return $"under {ShortLife} s";
                return double.Parse(number.ToString("E1", CultureInfo.InvariantCulture), CultureInfo.InvariantCulture);
            default:
                return json?.DeepClone();
        }
    }

    /// <summary>Masks ids from earlier replies that an error message quotes.</summary>
    private string HideIds(string text) => _fields
        .Where(one => table.Has("ignore", one.Name) || table.Has("number", one.Name))
        .Select(one => $"{one.Value}")
        .Where(id => id.Length >= MinIdLength)
        .Aggregate(text, (rest, id) => rest.Replace(id, Ignored, StringComparison.Ordinal));

    private string Rename(string text) => text
        .Replace(space, Placeholders.ShownNamespace, StringComparison.OrdinalIgnoreCase)
        .Replace(address, "localhost", StringComparison.Ordinal);
}
