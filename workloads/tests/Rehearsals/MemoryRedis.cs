using System.Globalization;
using Elastickv.Jepsen.Workloads.Redis;

namespace Elastickv.Jepsen.Workloads.Tests.Rehearsals;

/// <summary>A store in memory that speaks as much Redis as the workloads do, one byte a letter, and does one command after the other. Tests make wrong servers of it.</summary>
internal class MemoryRedis
{
    private readonly Dictionary<string, object> _values = new(StringComparer.Ordinal);

    private readonly Dictionary<string, long> _ends = new(StringComparer.Ordinal);
    private readonly ModelRedis _model = new();
    private readonly ModelServices _services = new();

    /// <summary>Milliseconds; ends of values are judged by it.</summary>
    public long Now { get; set; }

    /// <summary>Every command that was carried out, by name.</summary>
    public HashSet<string> Commands { get; } = new(StringComparer.Ordinal);

    public virtual RespReply Execute(RespCommand command)
    {
        var words = command.Arguments.Select(argument => System.Text.Encoding.Latin1.GetString(argument.Span)).ToArray();
        Commands.Add(words[0]);
        return words switch
        {
            [_, ModelServices.Mark, var protocol, var call, var json] => _services.Execute(protocol, call, json, Now),
            _ when ModelRedis.Serves(words) => _model.Execute(words, Now),
            ["GET", var key] => Bulk(_ends.GetValueOrDefault(key, long.MaxValue) > Now ? _values.GetValueOrDefault(key) as string : null),
            ["SET", var key, var value] => Set(key, value),
            ["SET", var key, var value, "PX", var life] => Set(key, value, Now + Number(life)),
            ["SCAN", "0", "MATCH", var pattern, "COUNT", _] => RespReply.Array([Bulk("0"), Array(_values.Keys.Where(key => key.StartsWith(pattern[..^1], StringComparison.Ordinal)))]),
            ["RPUSH", var key, var item] => Push(Get<List<string>>(key), item, Get<List<string>>(key).Count),
            ["LPUSH", var key, var item] => Push(Get<List<string>>(key), item, 0),
            ["RPOP", var key] => Pop(Get<List<string>>(key)),
            ["BLPOP", var key, _] => Get<List<string>>(key).Count == 0 ? RespReply.Nil(RespKind.Array) : Array([key, Shift(Get<List<string>>(key))]),
            ["LRANGE", var key, "0", "-1"] => Array(Get<List<string>>(key)),
            ["DEL", var key] => RespReply.Number(_values.Remove(key) ? 1 : 0),
            ["INCR", var key] => Increment(key),
            ["SADD", var key, var member] => RespReply.Number(Get<HashSet<string>>(key).Add(member) ? 1 : 0),
            ["SREM", var key, var member] => RespReply.Number(Get<HashSet<string>>(key).Remove(member) ? 1 : 0),
            ["SMEMBERS", var key] => Array(Get<HashSet<string>>(key)),
            ["ZADD", var key, var score, var member] => Score(key, member, Number(score)),
            ["ZINCRBY", var key, var by, var member] => Bulk(Text(Get<Dictionary<string, long>>(key)[member] = Get<Dictionary<string, long>>(key).GetValueOrDefault(member) + Number(by))),
            ["ZREM", var key, var member] => RespReply.Number(Get<Dictionary<string, long>>(key).Remove(member) ? 1 : 0),
            ["ZRANGE", var key, "0", "-1", "WITHSCORES"] => Scores(key, long.MinValue, long.MaxValue),
            ["ZRANGEBYSCORE", var key, var from, var to, "WITHSCORES"] => Scores(key, Number(from), Number(to)),
            ["XADD", var key, "*", "v", var value] => Bulk($"{Push(Get<List<string>>(key), value, Get<List<string>>(key).Count).Integer}-0"),
            ["XRANGE", var key, "-", "+"] => RespReply.Array([.. Get<List<string>>(key).Select((value, i) => RespReply.Array([Bulk($"{i + 1}-0"), Array(["v", value])]))]),
            ["XREAD", "BLOCK", _, "STREAMS", var key, var id] => ReadAfter(key, (int)Number(id.Split('-')[0])),
            ["BZPOPMIN", var key, _] => PopLowest(key, 1) is [_, ..] popped ? Array([key, .. popped]) : RespReply.Nil(RespKind.Bulk),
            ["ZPOPMIN", var key, var count] => Array(PopLowest(key, (int)Number(count))),
            ["SCAN" or "XREAD" or "BLPOP" or "BZPOPMIN" or "ZPOPMIN"] => RespReply.Error("ERR wrong number of arguments"u8),
            ["XLEN", _] or ["EVAL", _, "0"] => RespReply.Number(0),
            ["EVAL", _, "2", var from, var to, var amount, var opening, var one, var other] => Move((from, one), (to, other), Number(amount), opening),
            ["HSET", var key, .. var pairs] => Put(Get<Dictionary<string, string>>(key), pairs),
            ["HMGET", var key, .. var fields] => RespReply.Array([.. fields.Select(field => Bulk(Get<Dictionary<string, string>>(key).GetValueOrDefault(field)))]),
            ["SENDMESSAGE", var queue, var group, var body] => Get<MemoryMessages>(queue).Send(group, body),
            ["RECEIVEMESSAGE", var queue] => Get<MemoryMessages>(queue).Receive(Now),
            ["SHOWMESSAGES", var queue] => Show(Get<MemoryMessages>(queue)),
            ["DELETEMESSAGE", var queue, var receipt] => Get<MemoryMessages>(queue).Delete(receipt),
            ["COUNTMESSAGES", var queue] => Count(Get<MemoryMessages>(queue)),
            _ => RespReply.Error("ERR unsupported command"u8),
        };
    }

    /// <summary>What stands between MULTI and EXEC.</summary>
    public virtual IReadOnlyList<RespReply> Transact(IReadOnlyList<RespCommand> commands) => [.. commands.Select(Execute)];

    protected static RespReply Bulk(string? text) => text is null ? RespReply.Nil(RespKind.Bulk) : RespReply.Bulk(System.Text.Encoding.Latin1.GetBytes(text));

    protected static RespReply Array(IEnumerable<string> items) => RespReply.Array([.. items.Select(Bulk)]);

    protected T Get<T>(string key)
        where T : class, new()
    {
        if (!_values.TryGetValue(key, out var value))
            _values[key] = value = new T();
        return (T)value;
    }

    private static string Text(long number) => number.ToString(CultureInfo.InvariantCulture);

    private static long Number(string text) => long.Parse(text, CultureInfo.InvariantCulture);

    private static RespReply Push(List<string> list, string item, int place)
    {
        list.Insert(place, item);
        return RespReply.Number(list.Count);
    }

    private static RespReply Pop(List<string> list)
    {
        var last = list.LastOrDefault();
        if (last is not null)
            list.RemoveAt(list.Count - 1);
        return Bulk(last);
    }

    private static string Shift(List<string> list)
    {
        var first = list[0];
        list.RemoveAt(0);
        return first;
    }

    private static RespReply Put(Dictionary<string, string> hash, string[] pairs)
    {
        var before = hash.Count;
        foreach (var pair in pairs.Chunk(2))
            hash[pair[0]] = pair[1];
        return RespReply.Number(hash.Count - before);
    }

    private RespReply ReadAfter(string key, int known)
    {
        var entries = Get<List<string>>(key)
            .Select((value, i) => RespReply.Array([Bulk($"{i + 1}-0"), Array(["v", value])]))
            .Skip(known)
            .ToList();
        return entries.Count == 0
            ? RespReply.Nil(RespKind.Bulk)
            : RespReply.Array([RespReply.Array([Bulk(key), RespReply.Array([.. entries])])]);
    }

    private List<string> PopLowest(string key, int count)
    {
        var scores = Get<Dictionary<string, long>>(key);
        var lowest = scores.OrderBy(pair => pair.Value).Take(count).ToList();
        lowest.ForEach(pair => scores.Remove(pair.Key));
        return [.. lowest.SelectMany(pair => new[] { pair.Key, Text(pair.Value) })];
    }

    private RespReply Score(string key, string member, long score)
    {
        var scores = Get<Dictionary<string, long>>(key);
        var isNew = !scores.ContainsKey(member);
        scores[member] = score;
        return RespReply.Number(isNew ? 1 : 0);
    }

    private RespReply Scores(string key, long from, long to) => Array(Get<Dictionary<string, long>>(key)
        .Where(pair => pair.Value >= from && pair.Value <= to)
        .OrderBy(pair => pair.Value)
        .ThenBy(pair => pair.Key, StringComparer.Ordinal)
        .SelectMany(pair => new[] { pair.Key, Text(pair.Value) }));

    private RespReply Move((string Key, string Note) from, (string Key, string Note) to, long amount, string opening)
    {
        if (Balance(from.Key) < amount)
            return RespReply.Number(0);
        var (less, more) = (Balance(from.Key) - amount, Balance(to.Key) + amount);
        _values[from.Key] = $"{Text(less)} {from.Note}";
        _values[to.Key] = $"{Text(more)} {to.Note}";
        return RespReply.Number(1);

        long Balance(string key) => Number((_values.GetValueOrDefault(key) as string ?? opening).Split(' ')[0]);
    }

    /// <summary>Whoever wants to know how many are left has waited for those that others have.</summary>
    private RespReply Count(MemoryMessages queue)
    {
        Now += MemoryMessages.Visibility;
        return RespReply.Number(queue.Count);
    }

    private static RespReply Show(MemoryMessages queue)
    {
        queue.Show();
        return RespReply.SimpleString("OK"u8);
    }

    private RespReply Increment(string key)
    {
        var sum = Number(_values.GetValueOrDefault(key) as string ?? "0") + 1;
        _values[key] = Text(sum);
        return RespReply.Number(sum);
    }

    private RespReply Set(string key, string value, long end = long.MaxValue)
    {
        (_values[key], _ends[key]) = (value, end);
        return RespReply.SimpleString("OK"u8);
    }
}
