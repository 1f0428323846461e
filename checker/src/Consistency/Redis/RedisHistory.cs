using Elastickv.Jepsen.Checker.Consistency.Redis.Data;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Redis;

/// <summary>
/// The history format of the model <c>redis</c>. The value of an operation is a list of steps. A step holds the words
/// of a command and then its reply, which is nil in the invocation: <c>[["SET", "k", "v", "OK"]]</c>. Status replies
/// and bulk strings are both texts, and both kinds of nil are nil.
/// </summary>
internal static class RedisHistory
{
    public const string ModelName = "redis";

    /// <summary>
    /// The operation name for a single command. A read-only command may use <see cref="FunctionName.Read"/> instead.
    /// </summary>
    public const string Command = "command";

    /// <summary>The operation name for a MULTI/EXEC transaction.</summary>
    public const string Multi = "multi";

    /// <summary>The operation name for the commands that one script runs with <c>redis.pcall</c>.</summary>
    public const string Script = "script";

    /// <summary>The operation name for commands sent one by one, on keys that no other process uses.</summary>
    public const string Sequence = "sequence";

    /// <summary>
    /// The kind of finding for a reply that differs from real Redis although no other client used its keys.
    /// </summary>
    public const string Incompatible = "redis-incompatible";

    /// <summary>An error reply: <c>[["error", text]]</c>.</summary>
    public static OperationValue Error(string text) => RedisReply.Error(text).Value;

    /// <summary>The text of an error reply; null for any other reply.</summary>
    public static string? ErrorOf(OperationValue reply) => RedisReply.ErrorOf(reply);
}
