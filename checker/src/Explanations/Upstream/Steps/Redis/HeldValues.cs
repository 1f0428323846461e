using Elastickv.Jepsen.Checker.Consistency.Redis;
using Elastickv.Jepsen.Checker.Consistency.Redis.Commands;
using Elastickv.Jepsen.Checker.Consistency.Redis.Data;
using Elastickv.Jepsen.Checker.Consistency.StoredValues;

namespace Elastickv.Jepsen.Checker.Explanations.Steps;

/// <summary>
/// The values that a Redis request could legitimately return or store: those in its keys' rows and in its arguments. No
/// known bug explains any other value.
/// </summary>
/// <param name="views">Its keys, in each state that it can have seen.</param>
/// <param name="defaults">The values that it uses in place of one that vanished while it ran.</param>
internal sealed class HeldValues(RedisCall call, List<List<StoredKey>> views, List<string> defaults)
{
    private static readonly string[] Statuses =
    [
        "OK", "none", "0-0", RedisEntry.Text, RedisEntry.List, RedisEntry.Hash, RedisEntry.Set, RedisEntry.SortedSet,
        RedisEntry.Stream,
    ];

    /// <summary>The number of occurrences of each string, per possible state of the keys.</summary>
    private readonly ILookup<string, int> _texts = views
        .SelectMany(keys => keys.SelectMany(key => key.Texts)
            .Concat(call.Commands.SelectMany(command => command.Words))
            .Concat(Statuses)
            .Concat(defaults)
            .CountBy(Normalize, StringComparer.Ordinal))
        .ToLookup(one => one.Key, one => one.Value, StringComparer.Ordinal);

    /// <summary>The numbers that the request's increments can produce from the known values.</summary>
    private HashSet<double> Sums => field ??= call.Commands.Select(IncrementOf).OfType<double>().Aggregate(
        new HashSet<double>(),
        (sums, step) => [.. sums, .. _texts.Select(one => RedisNumbers.ParseScore(one.Key) ?? 0).Concat(sums)
            .Select(number => number + step)]);

    private long MaxCount => views.Max(keys => keys.SelectMany(key => key.Values)
            .Sum(value => Math.Max(value.Count + value.Strays.Count, Math.Abs(value.Length))))
        + call.Commands.Where(command => !command.IsReadOnly).Sum(command => command.Words.Length - 2);

    public bool Includes(string text) =>
        _texts.Contains(Normalize(text)) || (RedisNumbers.ParseScore(text) is { } number && IsSum(number));

    public bool Allows(RedisStep step)
    {
        var (command, reply, _) = step;
        if (reply.Integer is { } number)
        {
            return IncrementOf(command) is not null ? IsSum(number)
                : FindLimit(command) is not { } limit || (number <= limit && number >= -MaxCount);
        }

        return RedisReply.ErrorOf(reply) is not null
            || StoredKey.TextsIn(reply).CountBy(text => text, StringComparer.Ordinal).All(one => Includes(one.Key)
                && (command.Name == "HMGET" || one.Value <= _texts[one.Key].DefaultIfEmpty().Max()
                    || RedisNumbers.ParseScore(one.Key) is not null));
    }

    private static string Normalize(string text) =>
        RedisNumbers.ParseScore(text) is { } number ? RedisNumbers.Format(number) : text;

    private static double? IncrementOf(RedisCommand command) => command.Name == "INCR" ? 1
        : command.HasWrongArity || !command.Form.Contains("INCR", StringComparison.Ordinal) ? null
        : RedisNumbers.ParseScore(command.Words[command.Name == "HINCRBY" ? ^1 : ^2]);

    /// <summary>
    /// Checks whether the request's increments can produce a number. Accepts anything once a sum reaches 2^53, because
    /// of rounding and overflow.
    /// </summary>
    private bool IsSum(double number) => Sums.Any(sum => sum == number || Math.Abs(sum) >= 1L << 53);

    private long? FindLimit(RedisCommand command) => command.Name switch
    {
        "TTL" or "PTTL" => null,
        "SETNX" or "EXPIRE" or "PEXPIRE" or "HEXISTS" or "SISMEMBER" => 1,
        "DEL" or "EXISTS" => command.Keys.Length,
        "SADD" or "SREM" or "HDEL" or "ZREM" => command.Words.Length - 2,
        "HSET" or "ZADD" => (command.Words.Length - 2) / 2,
        _ => MaxCount,
    };
}
