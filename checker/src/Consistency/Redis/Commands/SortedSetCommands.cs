using Elastickv.Jepsen.Checker.Consistency.Redis.Data;
using Elastickv.Jepsen.Checker.Consistency.Specifications;
using Member = (string Name, double Score);

namespace Elastickv.Jepsen.Checker.Consistency.Redis.Commands;

/// <summary>
/// The Redis sorted set commands. An entry stores alternating members and scores, sorted by score and member.
/// </summary>
internal static class SortedSetCommands
{
    public static CommandSpec[] All { get; } =
    [
        new("ZADD", -4, Add) { Options = ["NX", "XX", "GT", "LT", "CH", "INCR"] },
        new("ZINCRBY", 4, call => Update(call, ["INCR"], firstPair: 2)),
        new("ZREM", -3, call => Remove(call, Load(call).FindAll(one => call.Words.Skip(2).Contains(one.Name)))),
        new("ZREMRANGEBYRANK", 4, call => Remove(call, ByRank(call, isReversed: false))),
        new("ZREMRANGEBYSCORE", 4, call => Remove(call, ByScore(call, isReversed: false))),
        new("ZPOPMIN", -2, Pop),
        new("BZPOPMIN", -3, PopFirstOf) { Keys = 1..^1 },
        CommandSpec.Read("ZCARD", 2, call => Load(call).Count),
        CommandSpec.Read("ZSCORE", 3, call => Reply(ScoreOf(Load(call), call.Words[2]))),
        CommandSpec.Read("ZCOUNT", 4, call => ByScore(call, isReversed: false).Count),
        CommandSpec.Read("ZRANGE", -4, call => RangeByRank(call, "WITHSCORES", "REV")) with
        {
            Options = ["REV"],
            Covers = CommandSpec.Without(4, "BYSCORE", "BYLEX", "LIMIT"),
        },
        CommandSpec.Read("ZREVRANGE", -4, call => RangeByRank(call, "WITHSCORES")) with
        {
            Covers = CommandSpec.Without(4, "LIMIT"),
        },
        CommandSpec.Read("ZRANGEBYSCORE", -4, call =>
            RangeByScore(call, isReversed: false)) with { Options = ["LIMIT"] },
        CommandSpec.Read("ZREVRANGEBYSCORE", -4, call =>
            RangeByScore(call, isReversed: true)) with { Options = ["LIMIT"] },
    ];

    private static List<Member> Load(Execution call, string? key = null) =>
    [
        .. call.Load(key ?? call.Key, RedisEntry.SortedSet).Chunk(2)
            .Select(pair => (pair[0], RedisNumbers.ParseScore(pair[1])!.Value)),
    ];

    private static void Store(Execution call, string key, IEnumerable<Member> members) => call.Store(
        key,
        RedisEntry.SortedSet,
        WithScores(members.OrderBy(one => one.Score).ThenBy(one => one.Name, Utf8Order.Instance)));

    private static IEnumerable<string> WithScores(IEnumerable<Member> members) =>
        members.SelectMany(one => new[] { one.Name, RedisNumbers.Format(one.Score) });

    private static double? ScoreOf(List<Member> members, string name) =>
        members.FindIndex(one => one.Name == name) is >= 0 and var at ? members[at].Score : null;

    private static RedisReply Reply(double? score) =>
        score is { } value
            ? RedisReply.Of(RedisNumbers.Format(value)) with { Shape = ReplyShape.Scores } : RedisReply.Nil;

    private static RedisReply Reply(IEnumerable<Member> members, bool withScores) => withScores
        ? RedisReply.Of(WithScores(members), ReplyShape.Scores)
        : RedisReply.Of(members.Select(one => one.Name));

    private static RedisReply Add(Execution call)
    {
        var flags = Enumerable.Range(2, call.Words.Length - 2).Select(call.Option)
            .TakeWhile(word => word is "NX" or "XX" or "GT" or "LT" or "CH" or "INCR")
            .ToList();
        var rest = call.Words.Length - 2 - flags.Count;
        var conflicts = (flags.Contains("NX") && flags.Contains("XX"))
            || flags.Distinct().Count(flag => flag is "NX" or "GT" or "LT") > 1;
        if (rest == 0 || rest % 2 != 0 || conflicts || (flags.Contains("INCR") && rest > 2))
            throw RedisErrorException.Syntax();
        return Update(call, flags, firstPair: 2 + flags.Count);
    }

    private static RedisReply Update(Execution call, List<string> flags, int firstPair)
    {
        var pairs = Enumerable.Range(firstPair, call.Words.Length - firstPair).Chunk(2)
            .Select(at => (Name: call.Words[at[1]], Score: call.Score(at[0])))
            .ToList();
        var members = Load(call);
        var (counted, last) = (0, (double?)null);
        foreach (var (name, given) in pairs)
        {
            var old = ScoreOf(members, name);
            if (flags.Contains(old is null ? "XX" : "NX"))
                continue;
            var score = flags.Contains("INCR") ? (old ?? 0) + given : given;
            if (double.IsNaN(score))
                throw new RedisErrorException("ERR resulting score is not a number (NaN)");
            if ((flags.Contains("GT") && score <= old) || (flags.Contains("LT") && score >= old))
                continue;
            counted += old is null || (flags.Contains("CH") && old != score) ? 1 : 0;
            members.RemoveAll(one => one.Name == name);
            members.Add((name, score));
            last = score;
        }

        Store(call, call.Key, members);
        return flags.Contains("INCR") ? Reply(last) : counted;
    }

    private static RedisReply Remove(Execution call, List<Member> removed)
    {
        Store(call, call.Key, Load(call).Except(removed));
        return removed.Count;
    }

    private static RedisReply Pop(Execution call)
    {
        var count = call.Words.Length switch
        {
            2 => 1,
            3 => call.NonNegative(2),
            _ => throw RedisErrorException.Syntax(),
        };
        var popped = Load(call).Take((int)Math.Min(count, int.MaxValue)).ToList();
        Remove(call, popped);
        return Reply(popped, withScores: true);
    }

    /// <summary>
    /// Executes BZPOPMIN as an atomic pop from the first non-empty key. A timeout is modelled as finding all keys
    /// empty.
    /// </summary>
    private static RedisReply PopFirstOf(Execution call)
    {
        if (call.Score(call.Words.Length - 1) is < 0 or double.PositiveInfinity)
            throw RedisErrorException.NotAFloat();
        foreach (var key in call.Words[1..^1])
        {
            if (Load(call, key) is not [var lowest, .. var rest])
                continue;
            Store(call, key, rest);
            return RedisReply.Of(WithScores([lowest]).Prepend(key), ReplyShape.Scores);
        }

        return RedisReply.Nil;
    }

    private static RedisReply RangeByRank(Execution call, params string[] allowed)
    {
        var options = Enumerable.Range(4, call.Words.Length - 4).Select(call.Option).ToList();
        if (options.Except(allowed).Any() || options.Count(option => option == "REV") > 1)
            throw RedisErrorException.Syntax();
        var isReversed = options.Contains("REV") || call.Option(0) == "ZREVRANGE";
        return Reply(ByRank(call, isReversed), options.Contains("WITHSCORES"));
    }

    private static RedisReply RangeByScore(Execution call, bool isReversed)
    {
        var (withScores, offset, count) = (false, 0L, -1L);
        for (var i = 4; i < call.Words.Length; i++)
        {
            if (call.Option(i) == "WITHSCORES")
                withScores = true;
            else if (call.Option(i) == "LIMIT" && i + 2 < call.Words.Length)
                (offset, count) = (call.Integer(++i), call.Integer(++i));
            else
                throw RedisErrorException.Syntax();
        }

        var page = ByScore(call, isReversed)
            .Where((_, at) => offset >= 0 && at >= offset && (count < 0 || at - offset < count));
        return Reply(page, withScores);
    }

    private static List<Member> ByRank(Execution call, bool isReversed)
    {
        var (from, to) = (call.Integer(2), call.Integer(3));
        return Execution.Slice(Ordered(call, isReversed), from, to);
    }

    private static List<Member> ByScore(Execution call, bool isReversed)
    {
        var (min, max) = (Bound(call.Words[isReversed ? 3 : 2]), Bound(call.Words[isReversed ? 2 : 3]));
        return Ordered(call, isReversed).FindAll(one =>
            (min.IsOpen ? one.Score > min.Score : one.Score >= min.Score)
            && (max.IsOpen ? one.Score < max.Score : one.Score <= max.Score));
    }

    private static List<Member> Ordered(Execution call, bool isReversed) =>
        isReversed ? [.. Enumerable.Reverse(Load(call))] : Load(call);

    private static (double Score, bool IsOpen) Bound(string text)
    {
        var isOpen = text.StartsWith('(');
        return (RedisNumbers.ParseScore(isOpen ? text[1..] : text) ?? throw RedisErrorException.NotAFloat(), isOpen);
    }
}
