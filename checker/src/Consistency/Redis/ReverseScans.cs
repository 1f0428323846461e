using Elastickv.Jepsen.Checker.Consistency.Redis.Commands;
using Elastickv.Jepsen.Checker.Consistency.Redis.Data;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Redis;

/// <summary>
/// Models <see cref="RedisDeviations.LongerNameSkipped"/>: after a member's row, even a deleted one, elastickv's
/// reverse scan skips members with the same score whose names have that name as a prefix.
/// </summary>
/// <param name="group">All commands on the key group, used to infer which rows may have existed.</param>
internal sealed class ReverseScans(IEnumerable<RedisCommand> group)
{
    /// <summary>
    /// Every member and score that a command tried to add. A null score, from an increment, matches any.
    /// </summary>
    private HashSet<(string Name, double? Score)> Sent => field ??= [.. group.SelectMany(FindMembers)];

    /// <summary>
    /// Returns the possible replies to ZREVRANGEBYSCORE if elastickv's reverse scan wrongly skips members.
    /// </summary>
    public IEnumerable<Outcome> FindOutcomes(RedisCommand command, OperationValue reply, Keyspace view, TimeRange now)
    {
        if (command is not { Name: "ZREVRANGEBYSCORE", Keys: [var key] }
            || view[key] is not { Type: RedisEntry.SortedSet, Items.Items: { } items } entry)
            yield break;
        var pairs = items.Chunk(2).ToList();
        var present = pairs.Select(Parse).ToHashSet();
        var returned = (reply.Items ?? []).Where((_, at) => at % 2 == 0 || !HasScores(command)).ToHashSet();
        Predicate<OperationValue[]>[] ways =
        [
            pair => Extends(pair, present),
            pair => Extends(pair, present) || (!returned.Contains(pair[0]) && Extends(pair, Sent)),
        ];
        foreach (var isSkipped in ways.Where(pairs.Exists))
        {
            var rest = OperationValue.Of([.. pairs.Where(pair => !isSkipped(pair)).SelectMany(pair => pair)]);
            yield return new Outcome(view, command.Execute(view.With(key, entry with { Items = rest }), now).Reply)
                .Needing(RedisDeviations.LongerNameSkipped);
        }
    }

    private static bool HasScores(RedisCommand command) =>
        command.Words.Skip(4).Contains("WITHSCORES", StringComparer.OrdinalIgnoreCase);

    private static (string Name, double? Score) Parse(OperationValue[] pair) =>
        (pair[0].Text!, RedisNumbers.ParseScore(pair[1].Text));

    private static bool Extends(OperationValue[] pair, HashSet<(string Name, double? Score)> rows)
    {
        var (name, score) = Parse(pair);
        return Enumerable.Range(0, name.Length)
            .Any(length => rows.Contains((name[..length], score)) || rows.Contains((name[..length], null)));
    }

    private static IEnumerable<(string, double?)> FindMembers(RedisCommand command)
    {
        if (command.Name is not ("ZADD" or "ZINCRBY"))
            yield break;
        var adds = command.Name == "ZINCRBY" || command.Form.Contains("INCR", StringComparison.Ordinal);
        for (var at = command.Words.Length - 1; at > 2; at -= 2)
        {
            if (RedisNumbers.ParseScore(command.Words[at - 1]) is { } score)
                yield return (command.Words[at], adds ? null : score);
        }
    }
}
