using System.ComponentModel;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Plans.Workloads;

namespace Elastickv.Jepsen.Workloads.Redis;

/// <summary>What an exchange says about the operation: ok, fail or info, and why.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record RedisOutcome(OperationType Type, string? Error)
{
    private static readonly RedisOutcome Ok = new(OperationType.Ok, null);

    /// <summary>Whether a failed write may have been executed after all if the node forwarded it.</summary>
    public bool FailsOnlyAtLeader { get; init; }

    /// <summary>Null if it has no error.</summary>
    internal Failure? Failure { get; init; }

    /// <summary>
    /// Ok means that the last command was answered without an error; whether the reply is the expected one is for the caller to say. A lost
    /// connection or a timeout after sending is info for reads, too: the process retires either way.
    /// </summary>
    public static RedisOutcome Of(RespExchange exchange, RedisAccess access) => exchange switch
    {
        RespExchange.NotSent notSent =>
            new(OperationType.Fail, $"{OwnWords.NotSent}{notSent.Reason}") { Failure = notSent.Failure },
        RespExchange.NoAnswer noAnswer =>
            new(OperationType.Info, $"{OwnWords.NoAnswer}{noAnswer.Reason}") { Failure = noAnswer.Failure },
        RespExchange.Answered { Reply: { IsError: true } error } => OfError(error.Text!, access),
        RespExchange.Answered => Ok,
        _ => throw new ArgumentOutOfRangeException(nameof(exchange)),
    };

    /// <summary>Whether the node shed the command because it is overloaded.</summary>
    internal static bool IsBusy(RespExchange exchange) =>
        exchange is RespExchange.Answered { Reply: { IsError: true, Text: { } text } } && RedisErrorTable.Busy.Matches(text);

    internal Completion Complete(OperationValue value) =>
        new(Type, value, Error) { Failure = Failure, FailsOnlyAtLeader = FailsOnlyAtLeader };

    private static RedisOutcome OfError(string text, RedisAccess access)
    {
        var rule = RedisErrorTable.Find(text);
        return new RedisOutcome(access == RedisAccess.Write ? rule.Write : rule.Read, text)
        {
            Failure = Checker.Histories.Failure.NodeError,
            FailsOnlyAtLeader = access == RedisAccess.Write && rule.CoversOneAttempt,
        };
    }
}
