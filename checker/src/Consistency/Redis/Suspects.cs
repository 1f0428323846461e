using Elastickv.Jepsen.Checker.Consistency.Linearizability.Models;
using Elastickv.Jepsen.Checker.Consistency.Redis.Commands;

namespace Elastickv.Jepsen.Checker.Consistency.Redis;

/// <summary>
/// Decides which command to blame for a reply that differs from Redis, so that a bug gets the same name whichever
/// command reveals it. A write stays suspect until a reply has confirmed its effect.
/// </summary>
internal sealed class Suspects
{
    private readonly Dictionary<string, Suspect> _byKey = new(StringComparer.Ordinal);

    /// <summary>
    /// Returns the name under which a wrong reply is reported, and the earlier write that is blamed for it, if any.
    /// </summary>
    public (string Variant, long? Write) Blame(RedisCommand command, string rule)
    {
        var suspect = command.Keys.Select(key => _byKey.GetValueOrDefault(key)).MaxBy(one => one?.Operation);
        if (suspect is not null && FindAspect(command) is { } aspect)
            return ($"{suspect.Form} {Mismatch.WrongEffect} {aspect}", suspect.Operation);
        return (RedisDeviations.IsReserved(rule) ? $"{rule} in another case" : rule, null);
    }

    /// <summary>
    /// Records a command with a correct reply. A write becomes the suspect for its keys, and a full read clears the
    /// suspect.
    /// </summary>
    public void Record(RedisCommand command, IEnumerable<string> keys, long operation)
    {
        foreach (var key in keys)
        {
            if (!command.IsReadOnly)
                _byKey[key] = new Suspect(command.Form, operation);
            else if (ReadsContents(command))
                _byKey.Remove(key);
        }
    }

    public void Forget(string key) => _byKey.Remove(key);

    private static string? FindAspect(RedisCommand command) => command.Name switch
    {
        "TTL" or "PTTL" => "TTL",
        "LLEN" or "HLEN" or "SCARD" or "ZCARD" or "XLEN" => "length",
        _ => command.Name is "TYPE" or "EXISTS" || ReadsContents(command) ? "contents" : null,
    };

    private static bool ReadsContents(RedisCommand command) => command.Name switch
    {
        "GET" or "HGETALL" or "SMEMBERS" => !command.HasWrongArity,
        "LRANGE" or "ZRANGE" => command.Words is [_, _, "0", "-1"] or [_, _, "0", "-1", "WITHSCORES"],
        "XRANGE" => command.Words is [_, _, "-", "+"],
        _ => false,
    };

    private sealed record Suspect(string Form, long Operation);
}
