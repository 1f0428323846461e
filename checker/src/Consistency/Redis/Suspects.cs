using Elastickv.Jepsen.Checker.Consistency.Redis.Commands;
using Elastickv.Jepsen.Checker.Consistency.Redis.Data;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Redis;

/// <summary>
/// Decides which command a difference is named after, so that one bug has one name whichever command reveals it. A
/// write is blamed for a later difference until a reply has confirmed its effect.
/// </summary>
internal sealed class Suspects
{
    private readonly Dictionary<string, Suspect> _byKey = new(StringComparer.Ordinal);

    /// <summary>Names a difference, and returns the earlier write that it is blamed on, if any.</summary>
    public (string Variant, long? Write) Blame(RedisCommand command, RedisReply expected, OperationValue seen)
    {
        var suspect = command.Keys.Select(key => _byKey.GetValueOrDefault(key))
            .Where(one => one is not null && (one.IsEdgeCase || ReadsContents(command) || ReadsType(command)))
            .MaxBy(one => (one!.IsEdgeCase, one.Operation));
        if (suspect is not null)
            return (suspect.Variant, suspect.Operation);
        if (RepeatsName(command))
            return ($"{command.Name} with a repeated name", null);

        // A condition that fails decides the reply, whatever the TTL option and the type of the key.
        if (command.Form.StartsWith("SET NX GET", StringComparison.Ordinal))
            return ("SET NX GET returns the wrong reply", null);

        var kind = (expected.IsError, RedisReply.ErrorOf(seen) is not null) switch
        {
            (true, true) => "returns the wrong error",
            (true, false) => "is not rejected",
            (false, true) => "is rejected",
            _ => "returns the wrong reply",
        };
        return ($"{command.Form} {kind}", null);
    }

    /// <summary>Takes note of a command whose reply was right.</summary>
    public void Record(RedisCommand command, long operation, Outcome outcome)
    {
        foreach (var key in command.Keys)
        {
            var suspect = _byKey.GetValueOrDefault(key);
            if (command.IsReadOnly)
            {
                if (suspect is { IsEdgeCase: true } && ReadsType(command))
                    _byKey[key] = suspect with { IsEdgeCase = false };
                else if (suspect is { IsEdgeCase: false } && ReadsContents(command))
                    _byKey.Remove(key);
            }
            else if (FindEdgeCase(command, key, outcome) is { } edgeCase)
            {
                _byKey[key] = new Suspect(edgeCase, operation, IsEdgeCase: true);
            }
            else if (suspect is not { IsEdgeCase: true } || command.Name == "DEL" || command.Form == "SET")
            {
                _byKey[key] = new Suspect($"{command.Form} leaves the wrong contents", operation, IsEdgeCase: false);
            }
        }
    }

    /// <summary>Takes note of a flush and the keys that it should have deleted.</summary>
    public void RecordFlush(RedisCommand command, long operation, IEnumerable<string> keys)
    {
        foreach (var key in keys)
            _byKey[key] = new Suspect($"{command.Name} leaves keys", operation, IsEdgeCase: true);
    }

    public void Forget(string key) => _byKey.Remove(key);

    private static string? FindEdgeCase(RedisCommand command, string key, Outcome outcome)
    {
        if (outcome.Reply.IsError)
            return null;
        if (outcome.Emptied is { } emptied && emptied.Key == key)
            return $"an emptied {emptied.Entry.Type} is not deleted";
        return command.Name == "RENAME" && command.Keys[0] == command.Keys[1] ? "RENAME of a key to itself" : null;
    }

    private static bool RepeatsName(RedisCommand command)
    {
        var names = command.Name switch
        {
            "DEL" or "EXISTS" => command.Words[1..],
            "HDEL" or "SADD" or "SREM" or "ZREM" when !command.HasWrongArity => command.Words[2..],
            _ => [],
        };
        return names.Distinct().Count() < names.Length;
    }

    private static bool ReadsType(RedisCommand command) => command.Name is "TYPE" or "EXISTS";

    private static bool ReadsContents(RedisCommand command) => command.Name switch
    {
        "GET" or "HGETALL" or "SMEMBERS" => !command.HasWrongArity,
        "LRANGE" or "ZRANGE" => command.Words is [_, _, "0", "-1"] or [_, _, "0", "-1", "WITHSCORES"],
        "XRANGE" => command.Words is [_, _, "-", "+"],
        _ => false,
    };

    /// <param name="Variant">The name of the difference.</param>
    /// <param name="Operation">The write.</param>
    /// <param name="IsEdgeCase">
    /// Whether it is a case in which stores commonly disagree on whether the key exists. Any command can reveal that.
    /// </param>
    private sealed record Suspect(string Variant, long Operation, bool IsEdgeCase);
}
