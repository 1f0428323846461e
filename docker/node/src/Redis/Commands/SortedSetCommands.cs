using Elastickv.Node.Redis.Data;
using Elastickv.Node.Redis.Protocol;

namespace Elastickv.Node.Redis.Commands;

internal static class SortedSetCommands
{
    public static CommandSpec[] All { get; } =
    [
        new("zadd", -4, ZAdd),
        new("zincrby", 4, ZIncrBy),
        new("zrem", -3, ZRem),
        new("zscore", 3, ZScore),
        new("zcard", 2, ZCard),
        new("zcount", 4, ZCount),
        new("zrange", -4, (view, arguments, reply) => ZRange(view, arguments, reply, isReversed: false)),
        new("zrevrange", -4, (view, arguments, reply) => ZRange(view, arguments, reply, isReversed: true)),
        new("zrangebyscore", -4, (view, arguments, reply) => ZRangeByScore(view, arguments, reply, isReversed: false)),
        new("zrevrangebyscore", -4, (view, arguments, reply) =>
            ZRangeByScore(view, arguments, reply, isReversed: true)),
        new("zpopmin", -2, ZPopMin),
        new("bzpopmin", -3, BZPopMin),
        new("zremrangebyrank", 4, ZRemRangeByRank),
        new("zremrangebyscore", 4, ZRemRangeByScore),
    ];

    private static void ZAdd(WriteView view, Arguments arguments, RespWriter reply)
    {
        ZAddOptions options = ZAddOptions.Parse(arguments);
        for (int i = options.FirstScore; i < arguments.Count; i += 2)
            arguments.Float(i);

        ReadOnlySpan<byte> key = arguments[1];
        long length = Open(view, key);
        int added = 0;
        for (int i = options.FirstScore; i < arguments.Count; i += 2)
        {
            double score = arguments.Float(i);
            if (options.Allows(SortedSets.Score(view.Read, key, arguments[i + 1]), score))
                added += Put(view, key, arguments[i + 1], score) ? 1 : 0;
        }

        if (added > 0)
            SortedSets.PutLength(view, key, length + added);
        reply.Integer(added);
    }

    private static bool Put(WriteView view, ReadOnlySpan<byte> key, ReadOnlySpan<byte> member, double score)
    {
        double? old = SortedSets.Score(view.Read, key, member);
        if (old != score)
            SortedSets.Put(view, key, member, score, old);
        return old is null;
    }

    private static void ZIncrBy(WriteView view, Arguments arguments, RespWriter reply)
    {
        double increment = arguments.Float(2);
        ReadOnlySpan<byte> key = arguments[1];
        long length = Open(view, key);
        double score = (SortedSets.Score(view.Read, key, arguments[3]) ?? 0) + increment;
        if (double.IsNaN(score))
            throw new CommandException("ERR resulting score is not a number (NaN)");
        if (Put(view, key, arguments[3], score + 0.0))
            SortedSets.PutLength(view, key, length + 1);
        reply.Bulk(ScoreText.Format(score));
    }

    private static void ZRem(WriteView view, Arguments arguments, RespWriter reply)
    {
        ReadOnlySpan<byte> key = arguments[1];
        long length = Open(view, key);
        int removed = 0;
        for (int i = 2; i < arguments.Count; i++)
        {
            if (SortedSets.Score(view.Read, key, arguments[i]) is not { } score)
                continue;
            SortedSets.Delete(view, key, arguments[i], score);
            removed++;
        }

        if (removed > 0)
            SortedSets.PutLength(view, key, length - removed);
        reply.Integer(removed);
    }

    private static void ZPopMin(WriteView view, Arguments arguments, RespWriter reply)
    {
        long count = arguments.Count == 2 ? 1 : arguments.Count == 3 ? arguments.Integer(2) : throw CommandException.Syntax();
        if (count < 0)
            throw new CommandException("ERR value is out of range, must be positive");
        List<ScoredMember> members = OpenMembers(view, arguments[1]);
        List<ScoredMember> popped = members.GetRange(0, (int)Math.Min(count, members.Count));
        DeleteAll(view, arguments[1], popped, members.Count);
        ReplyMembers(popped, withScores: true, reply);
    }

    /// <summary>One attempt to pop a member; see <see cref="CommandSpec.Waits"/>.</summary>
    private static void BZPopMin(WriteView view, Arguments arguments, RespWriter reply)
    {
        arguments.Timeout();
        for (int i = 1; i < arguments.Count - 1; i++)
        {
            if (OpenMembers(view, arguments[i]) is not [var least, ..] members)
                continue;

            DeleteAll(view, arguments[i], [least], members.Count);
            reply.Array(3);
            reply.Bulk(arguments[i]);
            reply.Bulk(least.Member);
            reply.Bulk(ScoreText.Format(least.Score));
            return;
        }

        reply.NullArray();
    }

    private static void ZRemRangeByRank(WriteView view, Arguments arguments, RespWriter reply)
    {
        (long from, long to) = (arguments.Integer(2), arguments.Integer(3));
        List<ScoredMember> members = OpenMembers(view, arguments[1]);
        (long first, long count) = IndexRange.Resolve(from, to, members.Count);
        reply.Integer(DeleteAll(view, arguments[1], members.GetRange((int)first, (int)count), members.Count));
    }

    private static void ZRemRangeByScore(WriteView view, Arguments arguments, RespWriter reply)
    {
        ScoreRange range = ScoreRange.Parse(arguments[2], arguments[3]);
        List<ScoredMember> members = OpenMembers(view, arguments[1]);
        reply.Integer(DeleteAll(view, arguments[1], members.FindAll(member => range.Contains(member.Score)), members.Count));
    }

    private static List<ScoredMember> OpenMembers(WriteView view, ReadOnlySpan<byte> key) => Open(view, key) > 0 ? SortedSets.Members(view.Read, key) : [];

    private static int DeleteAll(WriteView view, ReadOnlySpan<byte> key, List<ScoredMember> members, int length)
    {
        foreach (ScoredMember member in members)
            SortedSets.Delete(view, key, member.Member, member.Score);
        if (members.Count > 0)
            SortedSets.PutLength(view, key, length - members.Count);
        return members.Count;
    }

    private static void ZScore(ReadView view, Arguments arguments, RespWriter reply)
    {
        double? score = Exists(view, arguments[1]) ? SortedSets.Score(view, arguments[1], arguments[2]) : null;
        if (score is { } value)
            reply.Bulk(ScoreText.Format(value));
        else
            reply.NullBulk();
    }

    private static void ZCard(ReadView view, Arguments arguments, RespWriter reply) =>
        reply.Integer(Exists(view, arguments[1]) ? SortedSets.Length(view, arguments[1]) : 0);

    private static void ZCount(ReadView view, Arguments arguments, RespWriter reply)
    {
        ScoreRange range = ScoreRange.Parse(arguments[2], arguments[3]);
        reply.Integer(Members(view, arguments[1]).Count(member => range.Contains(member.Score)));
    }

    private static void ZRange(ReadView view, Arguments arguments, RespWriter reply, bool isReversed)
    {
        long from = arguments.Integer(2);
        long to = arguments.Integer(3);
        bool withScores = false;
        for (int i = 4; i < arguments.Count; i++)
        {
            if (arguments.Is(i, "WITHSCORES"u8))
                withScores = true;
            else if (arguments.Is(i, "REV"u8) && !isReversed)
                isReversed = true;
            else
                throw CommandException.Syntax();
        }

        List<ScoredMember> members = Members(view, arguments[1]);
        if (isReversed)
            members.Reverse();
        (long first, long count) = IndexRange.Resolve(from, to, members.Count);
        ReplyMembers(members.GetRange((int)first, (int)count), withScores, reply);
    }

    private static void ZRangeByScore(ReadView view, Arguments arguments, RespWriter reply, bool isReversed)
    {
        ScoreRange range = ScoreRange.Parse(arguments[isReversed ? 3 : 2], arguments[isReversed ? 2 : 3]);
        (bool withScores, long offset, long count) = (false, 0, -1);
        for (int i = 4; i < arguments.Count; i++)
        {
            if (arguments.Is(i, "WITHSCORES"u8))
                withScores = true;
            else if (arguments.Is(i, "LIMIT"u8) && i + 2 < arguments.Count)
                (offset, count) = (arguments.Integer(++i), arguments.Integer(++i));
            else
                throw CommandException.Syntax();
        }

        List<ScoredMember> members = Members(view, arguments[1]).FindAll(member => range.Contains(member.Score));
        if (isReversed)
            members.Reverse();
        ReplyMembers([.. members.Where((_, at) => offset >= 0 && at >= offset && (count < 0 || at - offset < count))],
            withScores, reply);
    }

    private static void ReplyMembers(List<ScoredMember> members, bool withScores, RespWriter reply)
    {
        reply.Array(members.Count * (withScores ? 2 : 1));
        foreach (ScoredMember member in members)
        {
            reply.Bulk(member.Member);
            if (withScores)
                reply.Bulk(ScoreText.Format(member.Score));
        }
    }

    private static List<ScoredMember> Members(ReadView view, ReadOnlySpan<byte> key) => Exists(view, key) ? SortedSets.Members(view, key) : [];

    private static bool Exists(ReadView view, ReadOnlySpan<byte> key) =>
        Keyspace.TypeOf(view, key).OrWrongType(RedisType.SortedSet) == RedisType.SortedSet;

    private static long Open(WriteView view, ReadOnlySpan<byte> key) =>
        Keyspace.Open(view, key).OrWrongType(RedisType.SortedSet) == RedisType.SortedSet ? SortedSets.Length(view.Read, key) : 0;
}
