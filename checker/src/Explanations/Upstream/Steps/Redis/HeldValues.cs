using Elastickv.Jepsen.Checker.Consistency.Redis;
using Elastickv.Jepsen.Checker.Consistency.Redis.Commands;
using Elastickv.Jepsen.Checker.Consistency.Redis.Data;

namespace Elastickv.Jepsen.Checker.Explanations.Steps;

/// <summary>
/// All that a request can know: what the rows of its keys hold, and what it sends. No bug in how rows are combined
/// makes it return or store anything else.
/// </summary>
internal sealed class HeldValues(RedisCall call, List<StoredKey> keys)
{
    private static readonly string[] Statuses =
    [
        "OK", "none", "0-0", RedisEntry.Text, RedisEntry.List, RedisEntry.Hash, RedisEntry.Set, RedisEntry.SortedSet,
        RedisEntry.Stream,
    ];

    private readonly ILookup<string, string> _texts = keys.SelectMany(key => key.Texts)
        .Concat(call.Commands.SelectMany(command => command.Words))
        .Concat(Statuses)
        .ToLookup(Normalize, StringComparer.Ordinal);

    private readonly bool _computes =
        call.Commands.Any(command => command.Form.Contains("INCR", StringComparison.Ordinal));

    private long MaxCount =>
        keys.SelectMany(key => key.Values)
            .Sum(value => Math.Max(value.Count + value.Strays.Count, Math.Abs(value.Length)))
        + call.Commands.Where(command => !command.IsReadOnly).Sum(command => command.Words.Length - 2);

    public bool Includes(string text) =>
        _texts.Contains(Normalize(text)) || (_computes && RedisNumbers.ParseScore(text) is not null);

    public bool Allows(RedisStep step)
    {
        var (command, reply) = step;
        if (reply.Integer is { } number)
            return FindLimit(command) is not { } limit || (number <= limit && number >= -MaxCount);
        return RedisReply.ErrorOf(reply) is not null
            || StoredKey.TextsIn(reply).CountBy(text => text, StringComparer.Ordinal).All(one => Includes(one.Key)
                && (command.Name == "HMGET" || one.Value <= _texts[one.Key].Count()
                    || RedisNumbers.ParseScore(one.Key) is not null));
    }

    private static string Normalize(string text) =>
        RedisNumbers.ParseScore(text) is { } number ? RedisNumbers.Format(number) : text;

    private long? FindLimit(RedisCommand command) => command.Name switch
    {
        "INCR" or "HINCRBY" or "TTL" or "PTTL" => null,
        "SETNX" or "EXPIRE" or "PEXPIRE" or "HEXISTS" or "SISMEMBER" => 1,
        "DEL" or "EXISTS" => command.Keys.Length,
        "SADD" or "SREM" or "HDEL" or "ZREM" => command.Words.Length - 2,
        "HSET" or "ZADD" => (command.Words.Length - 2) / 2,
        _ => MaxCount,
    };
}
