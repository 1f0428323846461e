using System.Diagnostics;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Redis;

namespace Elastickv.Jepsen.Workloads.Mixes;

/// <summary>Sends a process's Redis commands and converts the replies to history completions.</summary>
/// <param name="limit">The request timeout.</param>
internal sealed class RedisSession(IRedisClient client, TimeSpan limit)
{
    private static readonly TimeSpan FirstBusyPause = TimeSpan.FromMilliseconds(10);

    internal static RespCommand Exec { get; } = RespCommand.Of("EXEC");

    /// <summary>
    /// Sends one command and converts its reply with <paramref name="result"/>. An unexpected reply makes the operation
    /// indeterminate.
    /// </summary>
    /// <param name="access">Whether the command can change anything.</param>
    /// <param name="result">Converts the reply to a history value, or returns null if it is invalid.</param>
    /// <param name="cancellationToken">Stops waiting; the command may still take effect.</param>
    public async Task<Completion> SendAsync(Invocation invocation, RedisAccess access, RespCommand command, Func<RespReply, OperationValue?> result, CancellationToken cancellationToken) =>
        Complete(
            invocation,
            access,
            await ExchangeAsync(command, cancellationToken),
            command,
            result);

    /// <summary>Sends commands in a MULTI/EXEC transaction and converts the array reply with <c>result</c>.</summary>
    public async Task<Completion> TransactAsync(
        Invocation invocation, RedisAccess access, IReadOnlyList<RespCommand> commands, Func<RespReply, OperationValue?> result, CancellationToken cancellationToken)
    {
        var exchange = await ExchangeAsync(commands, cancellationToken);

        // A follower reports a failed EXEC as an error for each command. Others of them may have been executed.
        if (exchange is RespExchange.Answered answered && answered.Reply.Items.FirstOrDefault(item => item.IsError) is { } error)
            return new Completion(access == RedisAccess.Read ? OperationType.Fail : OperationType.Info, invocation.Value, error.Text);
        return exchange is RespExchange.Answered { Reply: { Kind: RespKind.Array, IsNil: true } }
            ? Completion.Failed(Failure.Aborted, invocation.Value, "EXEC was aborted (nil reply)")
            : Complete(invocation, access, exchange, Exec, reply =>
                reply.Kind == RespKind.Array && reply.Items.Length == commands.Count ? result(reply) : null);
    }

    internal Task<RespExchange> ExchangeAsync(RespCommand command, CancellationToken cancellationToken) =>
        RetryWhileBusyAsync(timeout => client.ExchangeAsync(command, timeout, cancellationToken), cancellationToken);

    /// <summary>Sends the commands between MULTI and EXEC.</summary>
    internal Task<RespExchange> ExchangeAsync(
        IReadOnlyList<RespCommand> commands, CancellationToken cancellationToken) =>
        RetryWhileBusyAsync(timeout => client.TransactAsync(commands, timeout, cancellationToken), cancellationToken);

    /// <summary>
    /// Retries with backoff after BUSY replies, which mean that nothing was executed, while at least half the timeout
    /// remains.
    /// </summary>
    private async Task<RespExchange> RetryWhileBusyAsync(Func<TimeSpan, Task<RespExchange>> send, CancellationToken cancellationToken)
    {
        var start = Stopwatch.GetTimestamp();
        var exchange = await send(limit);
        for (var pause = FirstBusyPause; RedisOutcome.IsBusy(exchange); pause *= 2)
        {
            var left = limit - Stopwatch.GetElapsedTime(start) - pause;
            if (left < limit / 2)
                break;
            await Task.Delay(pause, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            exchange = await send(left);
        }

        return exchange;
    }

    internal static Completion Complete(
        Invocation invocation, RedisAccess access, RespExchange exchange, RespCommand command, Func<RespReply,
            OperationValue?> result)
    {
        var outcome = RedisOutcome.Of(exchange, access);
        if (outcome.Type != OperationType.Ok)
            return outcome.Complete(invocation.Value);
        var reply = ((RespExchange.Answered)exchange).Reply;
        var canAnswer = ReplyKinds.CanAnswer(command, reply);
        if (canAnswer && result(reply) is { } value)
            return new Completion(OperationType.Ok, value);
        var error = $"{command.Name} was answered with {reply}";
        return canAnswer
            ? Completion.Unknown(Failure.WrongReply, invocation.Value, error)
            : Completion.Unknown(Failure.ForeignReply, invocation.Value, OwnWords.ForeignReply + error);
    }
}
