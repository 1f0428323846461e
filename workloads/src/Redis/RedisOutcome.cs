using System.ComponentModel;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Workloads.Redis;

/// <summary>What an exchange says about the operation: ok, fail or info, and why.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record RedisOutcome(OperationType Type, string? Error)
{
    private static readonly RedisOutcome Ok = new(OperationType.Ok, null);

    /// <summary>Whether a failed write may have been executed after all if the node forwarded it.</summary>
    public bool FailsOnlyAtLeader { get; init; }

    /// <summary>
    /// Ok means that the last command was answered without an error; whether the reply is the expected one is for the caller to say. A lost
    /// connection or a timeout after sending is info for reads, too: the process retires either way.
    /// </summary>
    public static RedisOutcome Of(RespExchange exchange, RedisAccess access) => exchange switch
    {
        RespExchange.NotSent notSent => new RedisOutcome(OperationType.Fail, $"{OwnWords.NotSent}{notSent.Reason}"),
        RespExchange.NoAnswer noAnswer => new RedisOutcome(OperationType.Info, $"{OwnWords.NoAnswer}{noAnswer.Reason}"),
        RespExchange.Answered { Reply: { IsError: true } error } => OfError(error.Text!, access),
        RespExchange.Answered => Ok,
        _ => throw new ArgumentOutOfRangeException(nameof(exchange)),
    };

    /// <summary>Whether the node shed the command because it is overloaded.</summary>
    internal static bool IsBusy(RespExchange exchange) =>
        exchange is RespExchange.Answered { Reply: { IsError: true, Text: { } text } } && RedisErrorTable.Busy.Matches(text);

    private static RedisOutcome OfError(string text, RedisAccess access)
    {
        var rule = RedisErrorTable.Find(text);
        return new RedisOutcome(access == RedisAccess.Write ? rule.Write : rule.Read, text)
        {
            FailsOnlyAtLeader = access == RedisAccess.Write && rule.CoversOneAttempt,
        };
    }
}
