using System.Text;
using Elastickv.Jepsen.Checker.Consistency.Redis;
using Elastickv.Jepsen.Checker.Consistency.Redis.Commands;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Explanations.Writes;

/// <summary>Extracts the keys of a Redis model operation, as strings with one character per byte.</summary>
internal static class RedisKeys
{
    /// <summary>Checks whether an operation consists of Redis commands, recognized by their upper-case names.</summary>
    public static bool AreNamedBy(Attempt attempt) => attempt.Invocation is
    {
        Function: RedisHistory.Command or RedisHistory.Multi or RedisHistory.Script or RedisHistory.Sequence
            or FunctionName.Read,
        Value.Items: [{ Items: [{ Text: { } name }, _, ..] }, ..],
    } && !name.Any(char.IsLower);

    public static IEnumerable<RedisCommand> CommandsOf(Attempt attempt) =>
        AreNamedBy(attempt) ? attempt.Invocation.Value.Items!.Value.Select(Parse).OfType<RedisCommand>() : [];

    public static IEnumerable<string> Of(Attempt attempt) => CommandsOf(attempt).SelectMany(Of);

    public static IEnumerable<string> Of(RedisCommand command) => command.Keys.Select(ToOwner);

    public static string ToOwner(string key) =>
        Ascii.IsValid(key) ? key : Encoding.Latin1.GetString(Encoding.UTF8.GetBytes(key));

    /// <summary>Parses one Redis command of an operation; null if the command has no arguments.</summary>
    private static RedisCommand? Parse(OperationValue step) => step.Items is [_, _, _, ..] words
        ? new RedisCommand([.. words[..^1].Select(word => word.Text ?? word.ToString())])
        : null;
}
