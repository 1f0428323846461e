using Elastickv.Jepsen.Checker.Consistency.Redis.Data;

namespace Elastickv.Jepsen.Checker.Consistency.Redis.Commands;

/// <summary>Ends a command with an error reply and no effect.</summary>
internal sealed class RedisErrorException(string message) : Exception(message)
{
    public static RedisErrorException WrongType() =>
        new($"{RedisReply.WrongType} Operation against a key holding the wrong kind of value");

    public static RedisErrorException Syntax() => new("ERR syntax error");

    public static RedisErrorException NotAnInteger() => new("ERR value is not an integer or out of range");

    public static RedisErrorException NotAFloat() => new("ERR value is not a valid float");

    public static RedisErrorException NoSuchKey() => new("ERR no such key");
}
