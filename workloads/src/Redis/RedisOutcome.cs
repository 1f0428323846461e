using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Plans.Workloads;

namespace Elastickv.Jepsen.Workloads.Redis;

/// <summary>
/// The Jepsen outcome (<c>ok</c>, <c>fail</c> or <c>info</c>) of a Redis request, with its error text.
/// </summary>
internal sealed record RedisOutcome(OperationType Type, string? Error)
{
    private static readonly RedisOutcome Ok = new(OperationType.Ok, null);

    /// <summary>Whether a failed write may have been executed after all if the node forwarded it.</summary>
    public bool FailsOnlyAtLeader { get; init; }

    internal Failure? Failure { get; init; }

    /// <summary>
    /// Classifies an exchange. Any non-error final reply is <c>ok</c>, and the caller must validate it. No reply after
    /// sending is <c>info</c>, even for reads.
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

    internal static bool IsBusy(RespExchange exchange) =>
        exchange is RespExchange.Answered { Reply: { IsError: true, Text: { } text } }
        && text.StartsWith(ErrorTexts.Busy, StringComparison.Ordinal);

    internal Completion Complete(OperationValue value) =>
        new(Type, value, Error) { Failure = Failure, FailsOnlyAtLeader = FailsOnlyAtLeader };

    private static RedisOutcome OfError(string text, RedisAccess access)
    {
        var effect = access == RedisAccess.Write ? ErrorTexts.FindEffect(text) : ErrorEffect.Refused;
        var hasFailed = effect is ErrorEffect.Refused or ErrorEffect.AttemptRefused;
        return new RedisOutcome(hasFailed ? OperationType.Fail : OperationType.Info, text)
        {
            Failure = Checker.Histories.Failure.NodeError,
            FailsOnlyAtLeader = effect == ErrorEffect.AttemptRefused,
        };
    }
}
