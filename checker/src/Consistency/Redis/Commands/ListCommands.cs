using Elastickv.Jepsen.Checker.Consistency.Redis.Data;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Redis.Commands;

/// <summary>The Redis list commands. An entry stores the elements from head to tail.</summary>
internal static class ListCommands
{
    public static CommandSpec[] All { get; } =
    [
        new("RPUSH", -3, call => Replace(call, [.. Load(call), .. call.Words.Skip(2)])),
        new("LPUSH", -3, call => Replace(call, [.. call.Words.Skip(2).Reverse(), .. Load(call)])),
        new("LPOP", -2, call => Pop(call, fromHead: true)),
        new("RPOP", -2, call => Pop(call, fromHead: false)),
        new("RPOPLPUSH", 3, Move) { Keys = 1..3 },
        new("LSET", 4, Set),
        new("LREM", 4, Remove),
        new("LTRIM", 4, Trim),
        CommandSpec.Read("LLEN", 2, call => Load(call).Count),
        CommandSpec.Read("LRANGE", 4, call => RedisReply.Of(Slice(call))),
        CommandSpec.Read("LINDEX", 3, Get),
        CommandSpec.Read("LPOS", -3, FindPositions) with { Options = ["RANK", "COUNT", "MAXLEN"] },
    ];

    private static List<string> Load(Execution call) => call.Load(call.Key, RedisEntry.List);

    private static long Replace(Execution call, List<string> items)
    {
        call.Store(call.Key, RedisEntry.List, items);
        return items.Count;
    }

    private static List<string> Slice(Execution call)
    {
        var (from, to) = (call.Integer(2), call.Integer(3));
        return Execution.Slice(Load(call), from, to);
    }

    /// <summary>Resolves the possibly negative index argument. Returns null if it is outside the list.</summary>
    private static int? Position(Execution call, int length)
    {
        var index = call.Integer(2);
        return index < -length || index >= length ? null : (int)(index < 0 ? index + length : index);
    }

    private static RedisReply Pop(Execution call, bool fromHead)
    {
        if (call.Words.Length > 3)
            throw RedisErrorException.Syntax();
        var hasCount = call.Words.Length == 3;
        var wanted = hasCount ? call.NonNegative(2) : 1;
        var items = Load(call);
        if (items.Count == 0)
            return RedisReply.Nil;
        var count = (int)Math.Min(wanted, items.Count);
        var popped = (fromHead ? items.Take(count) : items.TakeLast(count).Reverse()).ToList();
        Replace(call, fromHead ? items[count..] : items[..^count]);
        return hasCount ? RedisReply.Of(popped) : RedisReply.Of(popped[0]);
    }

    private static RedisReply Move(Execution call)
    {
        if (Load(call) is not [.. var rest, var last])
            return RedisReply.Nil;
        var target = call.Words[2];
        if (target == call.Key)
        {
            Replace(call, [last, .. rest]);
        }
        else
        {
            call.Store(target, RedisEntry.List, call.Load(target, RedisEntry.List).Prepend(last));
            Replace(call, rest);
        }

        return RedisReply.Of(last);
    }

    private static RedisReply Get(Execution call) =>
        Load(call) is [_, ..] items && Position(call, items.Count) is { } at
            ? RedisReply.Of(items[at]) : RedisReply.Nil;

    private static RedisReply Set(Execution call)
    {
        var items = Load(call);
        if (items.Count == 0)
            throw RedisErrorException.NoSuchKey();
        items[Position(call, items.Count) ?? throw new RedisErrorException("ERR index out of range")] = call.Words[3];
        Replace(call, items);
        return RedisReply.Ok;
    }

    private static RedisReply Remove(Execution call)
    {
        var count = call.Integer(2);
        var items = Load(call);
        var removed = Positions(items.Count, fromTail: count < 0)
            .Where(at => items[at] == call.Words[3])
            .Take(Limit(count))
            .ToHashSet();
        Replace(call, [.. items.Where((_, at) => !removed.Contains(at))]);
        return removed.Count;
    }

    private static RedisReply Trim(Execution call)
    {
        Replace(call, Slice(call));
        return RedisReply.Ok;
    }

    private static RedisReply FindPositions(Execution call)
    {
        long rank = 1, compared = 0;
        long? count = null;
        for (var i = 3; i < call.Words.Length; i += 2)
        {
            switch (i + 1 < call.Words.Length ? call.Option(i) : "")
            {
                case "RANK" when call.Integer(i + 1) != 0:
                    rank = call.Integer(i + 1);
                    break;
                case "COUNT":
                    count = call.NonNegative(i + 1);
                    break;
                case "MAXLEN":
                    compared = call.NonNegative(i + 1);
                    break;
                default:
                    throw RedisErrorException.Syntax();
            }
        }

        var items = Load(call);
        var found = Positions(items.Count, fromTail: rank < 0)
            .Take(Limit(compared))
            .Where(at => items[at] == call.Words[2])
            .Skip(Limit(rank) - 1)
            .Select(at => OperationValue.Of(at));
        return new RedisReply(count is null
            ? found.FirstOrDefault() : OperationValue.Of([.. found.Take(Limit(count.Value))]));
    }

    private static IEnumerable<int> Positions(int length, bool fromTail) =>
        Enumerable.Range(0, length).Select(at => fromTail ? length - 1 - at : at);

    /// <summary>Converts a count argument to its absolute value, with 0 meaning unlimited.</summary>
    private static int Limit(long count) =>
        count == 0 ? int.MaxValue : (int)Math.Abs(Math.Clamp(count, -int.MaxValue, int.MaxValue));
}
