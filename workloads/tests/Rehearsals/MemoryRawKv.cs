using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Redis;

namespace Elastickv.Jepsen.Workloads.Tests.Rehearsals;

/// <summary>Raw keys as the strings of a store in memory.</summary>
internal sealed class MemoryRawKv(IRedisClient connection) : IClient
{
    public bool IsUsable => !connection.IsLost;

    public async Task<Completion> InvokeAsync(Invocation invocation, CancellationToken cancellationToken)
    {
        var isRead = invocation.Function == FunctionName.Read;
        var command = isRead ? RespCommand.Of("GET", invocation.Key!)
            : invocation.Value.Text is { } value ? RespCommand.Of("SET", invocation.Key!, value)
            : RespCommand.Of("DEL", invocation.Key!);
        if (await connection.ExchangeAsync(command, TimeSpan.Zero, cancellationToken) is not RespExchange.Answered { Reply: var reply })
            return new Completion(OperationType.Info, invocation.Value, "cut");
        return new Completion(
            OperationType.Ok, isRead && !reply.IsNil ? OperationValue.Of(reply.Text!) : invocation.Value);
    }

    public ValueTask DisposeAsync() => connection.DisposeAsync();
}
